import ipaddr from 'ipaddr.js';

/** Whether a text has the shape of an IPv4 or IPv6 address. The ranges of its numbers are not checked. */
export const isAddress = (text: string): boolean => /^\d{1,3}(?:\.\d{1,3}){3}$/.test(text) || /^[0-9a-f]*:[0-9a-f:.]*$/i.test(text);

/** The canonical form of an address: no route domain (`10.0.0.1%2`), prefix length or brackets, and IPv6 in its shortest form. */
export function canonical(address: string): string {
  const bare = address
    .trim()
    .replace(/^\[|\]$/g, '')
    .replace(/[%/].*$/, '')
    .replace(/\]$/, '');
  return ipaddr.IPv6.isValid(bare) ? ipaddr.process(bare).toString() : bare;
}

export interface HostPort {
  readonly host: string;
  readonly port: number;
}

/**
 * Parses kubeadm's controlPlaneEndpoint or a kubeconfig's server: `10.0.0.5:6443`, `https://api.example:8443/path`, `[2001:db8::1]:6443`,
 * or a bare name. The default port is 443 for an https URL (RFC 9110) and 6443 for kubeadm's field (its documentation).
 */
export function hostPort(text: string): HostPort | undefined {
  const [, scheme, rest = ''] = /^(?:(https?):\/\/)?([^/?#]*)/i.exec(text.trim()) ?? [];
  const implied = scheme === undefined ? 6443 : /^https$/i.test(scheme) ? 443 : 80;
  const match = /^(?:\[([^\]]+)\]|([^:[\]]+))(?::(\d{1,5}))?$/.exec(rest) ?? /^()([0-9a-f]*:[0-9a-f:.]+)()$/i.exec(rest);
  if (!match) return undefined;
  const host = match[1] || match[2];
  if (!host) return undefined;
  return { host, port: match[3] ? Number(match[3]) : implied };
}

/** `host:port`, an IPv6 host in brackets. */
export const printed = ({ host, port }: HostPort): string => `${host.includes(':') ? `[${host}]` : host}:${port}`;
