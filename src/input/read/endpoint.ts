/** A load balancer's listening or backend address. Wildcard or omitted parts are absent. */
export interface HostAndPort {
  readonly host?: string;
  readonly port?: number;
}

/**
 * Splits `10.0.0.1:6443`, `[::1]:6443`, `:::6443`, `*:6443`, `:6443` or `api.example` at the last colon. A wildcard has no host, and a port
 * range yields its first port.
 */
export function hostAndPort(text: string): HostAndPort {
  const [, host = '', port] = /^(.*):([-+]?\d+)?(?:-\d+)?$/.exec(text) ?? [text, text];
  const name = host.replace(/^\[(.*)\]$/, '$1');
  return {
    ...(!/^(?:|\*|0\.0\.0\.0|::)$/.test(name) && { host: name }),
    ...(port !== undefined && /^\d+$/.test(port) && Number(port) > 0 && Number(port) < 65_536 && { port: Number(port) }),
  };
}
