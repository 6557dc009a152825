/**
 * Help text for each server environment variable, used by `npm start -- --help` and the docs. Backticks mark
 * literals.
 */
export const settingTexts = {
  PORT: "Port for the web server (TCP) and the built-in STUN responder (UDP). Default 3000; 0 picks a free one.",
  HOST: "Address to listen on. Default 0.0.0.0 (all interfaces). 127.0.0.1 accepts local connections only; behind a local proxy, the STUN responder still listens on all interfaces.",
  DATA_DIR:
    "Folder for the database. Default .data or, with the zip, a folder in the user's profile. Deleting it deletes all labs.",
  REDIS_URL:
    "Shared store for running several servers, e.g. `redis://:PASSWORD@10.0.0.2:6379` (Redis 7 or Valkey, not in cluster mode). Replaces DATA_DIR.",
  PEER_URL:
    "With REDIS_URL: the URL at which other servers reach this one, e.g. `http://10.0.0.5:3000`. Default: its first LAN address.",
  PUBLIC_URL:
    "The URL in students' links, e.g. `https://lab.school.example`. It cannot have a path: the server needs its own host name. Default: the console's address, or a LAN address in place of localhost.",
  ALLOWED_HOSTS:
    "Additional host names to accept, separated by commas. `*.school.example` covers a whole domain. IP addresses, localhost, this machine's name and local domains (.local, .lan …) are always accepted.",
  TRUST_PROXY:
    "Number of reverse proxies in front of the server. Rate limits and links then use X-Forwarded-For and X-Forwarded-Proto. Default 0, which ignores those headers.",
  ICE_SERVERS:
    'Additional STUN or TURN servers, as JSON: `[{"urls":"turn:192.0.2.7:3478","username":"…","credential":"…"}]`. Invalid entries are skipped with a warning at startup. Default none.',
  TURN_URL: "TURN servers, separated by commas, e.g. `turn:turn.school.example:3478`. Default none.",
  TURN_SECRET:
    "The TURN server's shared secret (coturn: use-auth-secret and static-auth-secret). Each seat gets credentials that expire within a day.",
  LAB_TTL_HOURS:
    "Deletes each new lab this many hours after its creation, even if it is in use. By default, every use postpones a class's expiry.",
  CREATE_KEY:
    "The key for creating labs, which every computer then needs, even the server's own. The page prompts for it; scripts send it as `Authorization: Bearer KEY`. By default, the server makes a key that only other computers need, and `faultline key` shows it.",
  OPEN_CREATE:
    "`true` lets anyone create labs, without a key or the visitors' limits. Ignored with `--tunnel`. Default false.",
  OPEN_TRY:
    "Whether visitors, who have no key, can use Try it alone. Default true, but false if CREATE_KEY is set without `--tunnel`.",
  METRICS_KEY: "If set, /metrics requires `Authorization: Bearer KEY`. By default, it is public.",
  LABS_PER_HOUR:
    "How many labs one IP address can create per hour. Try it alone has a separate allowance of the same size, and requests with the server's key are exempt. Default 120.",
  LOG_LEVEL: "Log level (JSON lines on stderr): silent, error, warn, info, debug. Default warn.",
} as const;

export type SettingName = keyof typeof settingTexts;
