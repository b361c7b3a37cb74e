import { registered } from '../../../model/registry.js';
import { lazy } from '../../../model/memoize.js';

/** An established connection to the API, direct or through a balancer. Addresses have no ports. */
export interface Row {
  readonly client: string;
  /** Set if the tool shows the server side. */
  readonly member?: string;
  readonly memberPort?: number;
  /** The member's name, if the tool shows it. */
  readonly server?: string;
  /** The frontend and backend that the connection uses. */
  readonly through?: readonly string[];
  /** The client's process name, if the tool shows it. */
  readonly program?: string;
}

/** The output format of one tool. */
export interface Table {
  readonly tool: string;
  /** Whether a line identifies this tool's output. */
  readonly is: (line: string) => boolean;
  /** Parses a line. Null for a line without a connection, and undefined for an unrecognized one. */
  readonly row: (line: string) => Row | null | undefined;
}

const LINE = /^(?:tcp\s+)?ESTAB\s+\d+\s+\d+\s+(?<local>\S+)\s+(?<peer>\S+)(?:\s+(?<rest>.*))?$/;
const END = /^\[?(?:::ffff:)?(?<host>[0-9a-fA-F:.]+?)\]?(?:%\w+)?:(?<port>\d+)$/;

/** `ss -tnp` on a node (iproute2). The process name distinguishes kubelet from kube-proxy. */
const ss: Table = {
  tool: 'ss -tnp',
  is: (line) => /^(?:Netid\s+)?State\s+Recv-Q\s+Send-Q\s+Local Address:Port\s+Peer Address:Port/.test(line) || LINE.test(line),
  row(line): Row | null | undefined {
    if (/^\s*$|^(?:Netid\s+)?State\s/.test(line)) return null;
    if (/^(?:tcp\s+)?(?:LISTEN|TIME-WAIT|SYN-SENT|SYN-RECV|FIN-WAIT-[12]|CLOSE-WAIT|LAST-ACK|CLOSING|CLOSED|UNCONN)\s/.test(line))
      return null;
    const found = LINE.exec(line)?.groups;
    if (!found) return undefined;
    const [local, peer] = [END.exec(found.local!)?.groups, END.exec(found.peer!)?.groups];
    if (!local || !peer) return undefined;
    const program = /users:\(\("([^"]+)"/.exec(found.rest ?? '')?.[1];
    return { client: local.host!, member: peer.host!, memberPort: Number(peer.port), ...(program !== undefined && { program }) };
  },
};

export const connectionTables = lazy((): readonly Table[] => [...registered('balancerConnections'), ss]);

/** How many lines are inspected to recognize a format. */
const MAX_SAMPLED = 40;

/** Recognizes a tool's output by its first lines, unless they look like YAML or JSON. */
export function tableOf(text: string): Table | undefined {
  const lines = text.slice(0, 16_384).split(/\r?\n/).slice(0, MAX_SAMPLED);
  if (lines.some((line) => /^\s*(?:apiVersion|kind|---)\b/.test(line) || /^\s*[{[]\s*$/.test(line))) return undefined;
  return connectionTables().find((table) => lines.some((line) => table.is(line)));
}
