/** Every Cloudflare quick tunnel has a new name under this domain. */
export const tunnelDomain = "trycloudflare.com";

/** Cloudflare refuses a quick tunnel's requests beyond this many in flight. We assume that WebSockets count. */
export const maxTunnelConnections = 200;

/**
 * The console warns from here on, which leaves room for six phones to load at twelve requests each. A site holds two
 * connections and a client one, so this is a lesson's 40 sites and 40 clients, or 60 sites.
 */
export const busyTunnelConnections = 120;

export const tunnelCapacityText =
  "A tunnel suits up to 80 students in a lesson, or 60 without one, and is full near 160 or 100.";
