/** The places of an object where an address may stand: variables, arguments, hooks, ConfigMap data, annotations and volume sources. */
import type { When } from '../../../../model/edge.js';
import type { Mention } from '../../../../model/cluster-object.js';
import { token } from '../../../../model/place.js';
import { hostPort } from '../../join/addresses.js';
import { hostsIn } from './hosts.js';
import { child, childAt, children, type Cursor, locatedTexts, pointerOf, text, texts } from '../../../../model/cursor.js';

/** client-go's in-cluster configuration reads these instead of the address of the Service `kubernetes` (`rest.InClusterConfig`). */
const API_HOST = 'KUBERNETES_SERVICE_HOST';
const API_PORT = 'KUBERNETES_SERVICE_PORT';

function mentionsIn(value: string, name: string, source: Pick<Mention, 'via' | 'when' | 'pointer' | 'key'>): Mention[] {
  return hostsIn(value, name).map((host) => Object.assign(host, source));
}

function apiMention(host: string, port: unknown, source: Pick<Mention, 'via' | 'when' | 'pointer' | 'key'>): Mention[] {
  if (!/^[\w.:[\]-]+$/.test(host)) return [];
  const number = Number(port);
  return [{ host: host.toLowerCase().replace(/^\[|\]$/g, ''), ...(number > 0 && { port: number }), form: 'api', ...source }];
}

function environmentMentions(container: Cursor, when: When): Mention[] {
  const variables = children(container, 'env');
  return variables.flatMap((variable) => {
    const [name, value] = [text(variable, 'name'), text(variable, 'value')];
    if (name === undefined || value === undefined) return [];
    const source = { via: `env ${name}`, when, pointer: pointerOf(variable, 'value') };
    if (name !== API_HOST) return mentionsIn(value, name, source);
    return apiMention(value, variables.find((other) => other.value.name === API_PORT)?.value.value, source);
  });
}

/** Only the name of a flag is shown, and only if it precedes the address directly: other words may be values. */
function argumentMentions(holder: Cursor | undefined, key: string, when: When, via = key): Mention[] {
  const words = locatedTexts(holder, key);
  return words.flatMap(({ value, pointer }, index) => {
    const own = /^(--?[a-z][\w.-]*)=\S*$/i.exec(value)?.[1];
    const flag = own ?? (value.startsWith('-') ? undefined : /^--[a-z][\w.-]*$/i.exec(words[index - 1]?.value ?? '')?.[0]);
    return mentionsIn(value, flag ?? '', { via: flag === undefined ? via : `${via} ${flag}`, when, pointer });
  });
}

const containerMentions = (container: Cursor, when: When): Mention[] => [
  ...environmentMentions(container, when),
  ...argumentMentions(container, 'command', when),
  ...argumentMentions(container, 'args', when),
  ...argumentMentions(childAt(container, 'lifecycle.preStop.exec'), 'command', 'stop', 'preStop'),
];

export function podMentions(spec: Cursor): Mention[] {
  return [
    ...children(spec, 'containers').flatMap((container) => containerMentions(container, 'run')),
    ...children(spec, 'initContainers').flatMap((one) => containerMentions(one, one.value.restartPolicy === 'Always' ? 'run' : 'start')),
    ...children(spec, 'volumes').flatMap(volumeMentions),
    ...children(spec, 'hostAliases').flatMap((alias) =>
      mentionsIn(text(alias, 'ip') ?? '', '', { via: 'hostAliases', when: 'run', pointer: pointerOf(alias, 'ip') }),
    ),
    ...argumentMentions(child(spec, 'dnsConfig'), 'nameservers', 'run'),
  ];
}

/** The fields of volume sources that hold a server's address. */
const SERVERS = [
  ['nfs', 'server'],
  ['iscsi', 'targetPortal'],
  ['csi.volumeAttributes', 'server'],
] as const;

/** Of a pod's volume, or of the spec of a PersistentVolume. */
export function volumeMentions(volume: Cursor): Mention[] {
  return SERVERS.flatMap(([path, key]): Mention[] => {
    const source = childAt(volume, path);
    const [server] = hostsIn(text(source, key) ?? '', 'server');
    return server ? [{ host: server.host, form: 'server', via: `${path}.${key}`, when: 'run', pointer: pointerOf(source!, key) }] : [];
  });
}

/** Flags of Cilium, which its agent also reads from its ConfigMap. */
const API_KEY = /^k8s-api-server(?:-urls)?$/;

export function configMapMentions(object: Cursor): Mention[] {
  const data = child(object, 'data')?.value ?? {};
  return Object.entries(data).flatMap(([key, value]) => {
    if (typeof value !== 'string') return [];
    const source = { via: `key ${key}`, when: 'run', pointer: `/data/${token(key)}`, key } as const;
    if (key === API_HOST) return apiMention(value, data[API_PORT], source);
    const found = mentionsIn(value, key, source);
    return API_KEY.test(key) ? found.map((mention) => ({ ...mention, form: 'api' as const })) : found;
  });
}

/** Annotations that copy the object, or describe it to people. */
const DESCRIPTIVE = /last-applied|applied$|original|link|doc|description|change-cause|status$|^external-dns\./;

/** Most annotations with a bare address report a status, so only URLs and addresses with a port count. */
export function annotationMentions(metadata: Cursor | undefined): Mention[] {
  const annotations = child(metadata, 'annotations');
  return Object.entries(annotations?.value ?? {}).flatMap(([key, value]) => {
    if (typeof value !== 'string' || DESCRIPTIVE.test(key) || key.startsWith('premortem.dev/')) return [];
    const source = { via: `annotation ${key}`, when: 'run', pointer: pointerOf(annotations!, token(key)) } as const;
    return mentionsIn(value, key, source).filter(({ form, port }) => form === 'url' || port !== undefined);
  });
}

/** The field of a snapshot's object in which `collect` stores the mentions that matched an entity. */
export const STORED_MENTIONS = 'premortem.dev/references';

/** A mention as `collect` stores it, such as `env DB_URL -> db.shop.svc:5432`. */
export function formatMention({ via, host, port, when, form }: Mention): string {
  const notes = [...(when === 'run' ? [] : [when]), ...(form ? [form] : [])];
  const address = `${host.includes(':') ? `[${host}]` : host}${port === undefined ? '' : `:${port}`}`;
  return `${via} -> ${address}${notes.length > 0 ? ` (${notes.join(', ')})` : ''}`;
}

/** The inverse of `formatMention`. */
export function storedMentions(object: Cursor): Mention[] {
  return texts(object, STORED_MENTIONS).flatMap((stored, index): Mention[] => {
    const [, via, address = '', notes = ''] = /^(.+?) -> (\S+)(?: \((.*)\))?$/.exec(stored) ?? [];
    const parsed = hostPort(address);
    if (via === undefined || !parsed) return [];
    const form = (['api', 'server', 'url'] as const).find((word) => notes.includes(word));
    return [
      {
        host: parsed.host,
        ...(/:\d+$/.test(address) && { port: parsed.port }),
        via,
        when: (['start', 'stop'] as const).find((word) => notes.includes(word)) ?? 'run',
        pointer: `/${token(STORED_MENTIONS)}/${index}`,
        ...(form && { form }),
        ...(via.startsWith('key ') && { key: via.slice('key '.length) }),
      },
    ];
  });
}
