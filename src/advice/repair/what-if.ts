/** A change that the user tries. Its edits are derived again whenever the files are read. */
export type WhatIf =
  /** A proposed mitigation, identified by its text. */
  | { readonly kind: 'proposed'; readonly change: string }
  /** A field of the inventory (a path below its spec, with list items addressed by name) or of a step (`steps/ID/field`). */
  | { readonly kind: 'set'; readonly path: string; readonly value: string }
  | {
      readonly kind: 'insert';
      readonly step: Readonly<Record<string, unknown>>;
      readonly where: 'before' | 'after';
      readonly beside: string;
    }
  | { readonly kind: 'move'; readonly step: string; readonly where: 'before' | 'after'; readonly beside: string }
  /** A host that fails permanently when a step begins. It is only simulated, never written. */
  | { readonly kind: 'lose'; readonly host: string; readonly step: string };

/** A what-if in the syntax in which it is typed. */
export function describeWhatIf(one: WhatIf): string {
  switch (one.kind) {
    case 'proposed':
      return one.change;
    case 'set':
      return `set ${one.path} ${one.value}`;
    case 'insert':
      return `${stepWords(one.step)} ${one.where} ${one.beside}`;
    case 'move':
      return `move ${one.step} ${one.where} ${one.beside}`;
    case 'lose':
      return `lose ${one.host} at ${one.step}`;
  }
}

function stepWords({ action, component, duration, gate, node }: Readonly<Record<string, unknown>>): string {
  if (action === 'wait') return `wait ${String(duration)}`;
  if (action === 'gate') return `gate ${String(gate)}`;
  return [action, component, node === undefined ? undefined : `on ${String(node)}`].filter((part) => part !== undefined).join(' ');
}
