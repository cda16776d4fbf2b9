/** Makes `fetch` honour the proxy variables, which Node.js ignores by default. */
import { setGlobalProxyFromEnv } from "node:http";
import { InputError } from "../exit.ts";

export function installProxy(): void {
  try {
    setGlobalProxyFromEnv();
  } catch (cause) {
    throw new InputError(
      "HTTPS_PROXY or HTTP_PROXY: must be the http, https or socks5 URL of a proxy, such as http://proxy.example:3128, and not of a .pac file. In a password, write #, / and % as %23, %2F and %25.",
      { cause },
    );
  }
}
