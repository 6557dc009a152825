import { randomBytes } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { apiError } from "../api-error";
import { type HostPolicy, proxyRemedy } from "../host-policy";
import type { Metrics } from "../metrics";
import { publicStoreMessage } from "../start-error";
import { sendError } from "./respond";
import type { Router } from "./router";

/** Serves the pages. Their scripts need the response's CSP `nonce`. Injected so that server tests need no build. */
export type PageHandler = (
  request: IncomingMessage,
  response: ServerResponse,
  nonce: string,
) => Promise<void>;

/** Entry point for all HTTP requests except Socket.IO's. Responds 503 until the API and pages are ready. */
type RequestDispatcher = {
  readonly listener: (request: IncomingMessage, response: ServerResponse) => void;
  readonly setApi: (api: Router) => void;
  readonly setPages: (pages: PageHandler) => void;
  readonly notReady: () => string | null;
};

/** Checks `Host` and `Origin`, sets security headers, then dispatches to the API or the pages. */
export function createRequestDispatcher(options: {
  readonly hosts: HostPolicy;
  readonly dev: boolean;
  readonly metrics: Metrics;
  readonly onError: (error: unknown) => void;
}): RequestDispatcher {
  const { hosts, metrics } = options;
  let api: Router | null = null;
  let pages: PageHandler | null = null;

  function notReady(): string | null {
    if (api === null) return "The server is still loading its labs.";
    return pages === null ? "The pages are still being prepared." : null;
  }

  async function dispatch(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = "GET", headers } = request;
    const isMutation = method !== "GET" && method !== "HEAD";
    if (!hosts.isOurs(headers.host)) {
      // Hosting platforms check readiness under a host name of their own.
      if (!isMutation && request.url === "/readyz") {
        if (!(await api?.(request, response))) sendError(response, apiError("UNAVAILABLE"));
        return;
      }
      const why = "This host name is not allowed. Add it to PUBLIC_URL or ALLOWED_HOSTS.";
      return sendError(response, apiError("FORBIDDEN", why));
    }
    const nonce = setSecurityHeaders(request, response, options);
    if (isMutation && !hosts.isSameOrigin(headers.origin, headers.host)) {
      return sendError(
        response,
        apiError("FORBIDDEN", `Cross-origin requests are not allowed. ${proxyRemedy}`),
      );
    }
    if (api !== null && (await api(request, response))) {
      metrics.count("faultline_requests_total", { status: String(response.statusCode) });
      return;
    }
    if (api === null || pages === null) {
      return sendError(response, apiError("UNAVAILABLE", notReady() ?? undefined));
    }
    await pages(request, response, nonce);
  }

  return {
    listener(request, response) {
      dispatch(request, response).catch((error: unknown) => {
        // The client aborted the request, which is not a server error.
        if (request.destroyed && !request.complete) return;
        options.onError(error);
        if (response.headersSent) response.destroy();
        else sendError(response, apiError("UNAVAILABLE", publicStoreMessage(error) ?? undefined));
      });
    },
    setApi(router) {
      api = router;
    },
    setPages(handler) {
      pages = handler;
    },
    notReady,
  };
}

/**
 * Who may put a page in a frame. `/solo?embed` runs entirely in the browser and has no access to a lab, so any site
 * may. Seats and the projector are framed by `/try` and `/practice`.
 */
function frameAncestorsOf(url = "/"): "*" | "'self'" | "'none'" {
  const [path = "", query] = url.split("?", 2);
  if (path === "/solo" && new URLSearchParams(query).has("embed")) return "*";
  return /^\/(lab|screen)\//.test(path) ? "'self'" : "'none'";
}

/**
 * Sets the security headers and returns the CSP nonce. The validated host is listed for WebSockets because older
 * Safari does not count them as `'self'`. Next's development tools need `eval` and inline styles.
 */
function setSecurityHeaders(
  request: IncomingMessage,
  response: ServerResponse,
  options: { readonly dev: boolean },
): string {
  const nonce = randomBytes(16).toString("base64");
  const host = request.headers.host ?? "";
  const ancestors = frameAncestorsOf(request.url);
  const policy = [
    "default-src 'none'",
    // WebAssembly is for the sandbox of merge functions. `eval` stays forbidden.
    `script-src 'self' 'wasm-unsafe-eval' 'nonce-${nonce}'${options.dev ? " 'unsafe-eval'" : ""}`,
    // Style attributes cannot carry a nonce; they can load nothing and run nothing.
    `style-src 'self' ${options.dev ? "'unsafe-inline'" : `'nonce-${nonce}'`}`,
    "style-src-attr 'unsafe-inline'",
    "img-src 'self' data: blob:",
    "font-src 'self'",
    `connect-src 'self' ws://${host} wss://${host}`,
    "worker-src 'self' blob:",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-src 'self'",
    `frame-ancestors ${ancestors}`,
    "object-src 'none'",
  ].join("; ");
  const headers = {
    "Content-Security-Policy": policy,
    "X-Content-Type-Options": "nosniff",
    ...(ancestors !== "*" && { "X-Frame-Options": ancestors === "'self'" ? "SAMEORIGIN" : "DENY" }),
    "Referrer-Policy": "no-referrer",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Permissions-Policy": "camera=(), microphone=(), geolocation=(), payment=(), usb=()",
  };
  for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
  return nonce;
}
