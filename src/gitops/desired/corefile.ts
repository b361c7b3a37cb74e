/** Which names a Corefile resolves (https://coredns.io/manual/toc/#configuration). */

export interface ResolvedNames {
  /** The zones of the kubernetes plugin, without reverse zones. */
  readonly clusterZones: ReadonlySet<string>;
  /** Whether other names are forwarded. */
  readonly forwards: boolean;
  /** Whether it imports files, which may add either. */
  readonly imports: boolean;
}

const zoneOf = (word: string): string =>
  word
    .replace(/^\w+:\/\/|:\d+$/g, '')
    .replace(/\.$/, '')
    .toLowerCase();

export function resolvedNames(corefile: string): ResolvedNames {
  const clusterZones = new Set<string>();
  let [forwards, imports] = [false, false];
  let served: string[] = [];
  let depth = 0;
  for (const [statement] of corefile.replace(/#.*/g, '').matchAll(/(?:\$?\{[$%]?\w+%?\}|[^{}\n])+|[{}]/g)) {
    const [name, ...values] = statement.trim().split(/[\s,]+/);
    if (name === '{' || name === '}') depth += name === '{' ? 1 : -1;
    else if (name === 'import') imports = true;
    else if (depth === 0 && name) served = [name, ...values].map(zoneOf);
    else if (depth === 1 && name === 'kubernetes') {
      const zones = values.length > 0 ? values.map(zoneOf) : served;
      const isServed = (zone: string): boolean => served.some((own) => own === '' || own.startsWith('(') || `.${zone}`.endsWith(`.${own}`));
      for (const zone of zones) if (!zone.endsWith('.arpa') && isServed(zone)) clusterZones.add(zone);
    } else if (depth === 1 && /^(?:forward|proxy|grpc)$/.test(name ?? '') && values[0] === '.')
      forwards ||= served.some((zone) => zone === '' || zone.startsWith('('));
  }
  return { clusterZones, forwards, imports };
}
