import type { Row, Table } from '../../../input/read/connections/table.js';

/** `address:port`, or `address.port` for IPv6, with an optional route domain (`%2`). `any6.any` means no peer yet. */
const END = /^(?<host>any6?|[0-9a-fA-F:.]+?)(?:%\d+)?[.:](?<port>\d+|any|[a-z][\w-]*)$/;
const LINE = /^\s*(?<a>\S+)\s+(?<b>\S+)\s+(?<c>\S+)\s+(?<d>\S+)\s+(?:tcp|udp|icmp|sctp|any)\s+\d+\s+\(tmm: \d+\)\s+\S+/;

/** `tmsh show sys connection`. The columns are client, virtual server, the balancer's own address, member, protocol and idle seconds. */
export const connections: Table = {
  tool: 'tmsh show sys connection',
  is: (line) => /^Sys::Connections\s*$/.test(line) || LINE.test(line),
  row(line): Row | null | undefined {
    if (/^\s*$|^Sys::Connections|^Total records returned|^Really display|^\S*@\S*.*[#$>]/.test(line)) return null;
    const ends = LINE.exec(line)?.groups;
    if (!ends) return undefined;
    const [client, member] = [END.exec(ends.a!)?.groups, END.exec(ends.d!)?.groups];
    if (!client || !member) return undefined;
    if (client.host!.startsWith('any') || member.host!.startsWith('any')) return null;
    const port = Number(member.port);
    return { client: client.host!, member: member.host!, ...(Number.isInteger(port) && { memberPort: port }) };
  },
};
