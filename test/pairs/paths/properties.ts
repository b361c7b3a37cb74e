/** Decides from the events of one run which properties it breaks. */
import type { Property } from './case.js';

interface NodeState {
  /** The call that cordoned it. The nodes of one call are a batch. */
  batch?: string;
  isCordoned?: boolean;
  isDrained?: boolean;
  /** It was worked on, and nothing has seen it recover. */
  isChanged?: boolean;
  wasUncordoned?: boolean;
  hasUnloadedRelease?: boolean;
}

/** A failed uncordon is logged like one that succeeds, because the author has asked for it. */
export function brokenBy(events: readonly string[], hasSucceeded: boolean): Set<Property> {
  const broken = new Set<Property>();
  const nodes = new Map<string, NodeState>();
  function take(node: NodeState): void {
    for (const other of nodes.values()) {
      if (other === node || (node.batch !== undefined && other.batch === node.batch)) continue;
      if (other.isCordoned) broken.add('one at a time');
      else if (other.isChanged) broken.add('checked');
    }
  }
  for (const [event, name, batch] of events.map((line) => line.split(' '))) {
    if (event === 'stopped') return broken;
    if (event === 'call') continue;
    const node = nodes.getOrInsert(name, {});
    if (event === 'cordon') take(Object.assign(node, { batch, isCordoned: true, wasUncordoned: false }));
    else if (event === 'drained') node.isDrained = true;
    else if (event === 'installed') node.hasUnloadedRelease = true;
    else if (event === 'uncordon') Object.assign(node, { isCordoned: false, isDrained: false, wasUncordoned: node.isCordoned });
    else if (event === 'work') {
      take(Object.assign(node, { isChanged: true, hasUnloadedRelease: false }));
      if (!node.isDrained) broken.add('drained first');
      if (node.wasUncordoned) broken.add('put back');
    } else if (event === 'recovered') {
      node.isChanged = false;
      if (node.wasUncordoned) broken.add('put back');
    } else throw new Error(`no stand-in for this call: ${events.find((line) => line.startsWith(event))}`);
  }
  if (hasSucceeded && nodes.values().some((node) => node.isCordoned)) broken.add('put back');
  if (hasSucceeded && nodes.values().some((node) => node.hasUnloadedRelease)) broken.add('in order');
  return broken;
}
