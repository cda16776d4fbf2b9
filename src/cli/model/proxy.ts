/** Makes `fetch` honour the proxy variables, which Node.js ignores by default. */
import { InputError } from "../exit.ts";

/** The library throws for a URL with a path, or with an escape that `decodeURIComponent` rejects. */
function isProxyUrl(url: string): boolean {
  try {
    return /^(https?|socks5):\/\/([^/?#]*@)?[^/?#@]+\/?$/i.test(url) && URL.canParse(url) && !!decodeURIComponent(url);
  } catch {
    return false;
  }
}

/** As in curl, the lower-case name comes first, and the scheme is optional. No message quotes a URL's password. */
function readProxyUrl(variable: string): string {
  const name = process.env[variable] ? variable : variable.toUpperCase();
  const value = (process.env[name] ?? "").trim().replace(/^socks5h:/i, "socks5:");
  const url = value === "" || value.includes("://") ? value : `http://${value}`;
  if (url === "" || isProxyUrl(url)) return url;
  throw new InputError(
    `${name}: must be the http, https or socks5 URL of a proxy, such as http://proxy.example:3128, and not of a .pac file. In a password, write #, / and % as %23, %2F and %25.`,
  );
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
