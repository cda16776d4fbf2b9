/** Makes `fetch` honour the proxy variables, which Node.js ignores by default. */
import { InputError } from "../exit.ts";

/** As in curl, the lower-case name comes first, and the scheme is optional. No message quotes a URL's password. */
function readProxyUrl(variable: string): string {
  const name = process.env[variable] ? variable : variable.toUpperCase();
  const value = process.env[name]?.trim() ?? "";
  const url = value === "" || value.includes("://") ? value : `http://${value}`;
  if (url !== "" && !(/^(https?|socks5):/i.test(url) && URL.canParse(url) && !/%(?![\da-f]{2})/i.test(url)))
    throw new InputError(
      `${name}: must be a URL such as http://proxy.example:3128. In a password, write #, / and % as %23, %2F and %25.`,
    );
  return url;
}

/** Returns false if no proxy is set. The library reads NO_PROXY itself. */
export async function installProxy(): Promise<boolean> {
  const [httpProxy, httpsProxy] = [readProxyUrl("http_proxy"), readProxyUrl("https_proxy")];
  if (httpProxy === "" && httpsProxy === "") return false;
  const { EnvHttpProxyAgent, install, setGlobalDispatcher } = await import("undici");
  // The dispatcher needs the `fetch` of its own version. Plain HTTP is not tunnelled, because most proxies forbid that.
  install();
  setGlobalDispatcher(new EnvHttpProxyAgent({ httpProxy, httpsProxy, proxyTunnel: false }));
  return true;
}
