import type { Place } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import type { Statement } from '../../../source/conf/statement.js';
import type { Adapter } from '../../../input/read/fragment.js';
import { Notes } from '../../../input/read/notes.js';
import { type Entry, entriesFor, hostsIn } from './config.js';
import { balancersOf } from './virtual-server.js';
import { floatingOf } from './vrrp.js';
import { balancerFragment, type BalancerReader, readingOf } from '../../../input/read/balancers/reading.js';

/** Reads VRRP instances and LVS virtual servers from keepalived.conf. One file may describe several hosts. */
const adapter: Adapter = {
  accepts: (_document, parsed) => parsed.syntax === 'keepalived',
  read: (document, index, parsed) => {
    const place: Place = { file: parsed.file, pointer: `/${index}` };
    const statements = document as readonly Statement[];
    const notes = new Notes();
    const hosts = hostsIn(statements);
    const floating = (hosts.length > 0 ? hosts : [undefined]).flatMap((host) =>
      floatingOf(entriesFor(host, statements, place), host, notes),
    );
    const entries = entriesFor(hosts[0], statements, place);
    const loadBalancers = balancersOf(entries, notes);
    included(entries, notes);
    return readingOf({ ...balancerFragment('keepalived', place, loadBalancers, notes), floating });
  },
};

export const reader: BalancerReader = { adapters: [adapter] };

/** Includes are reported but not followed. An included file is read separately if it is provided. */
function included(entries: readonly Entry[], notes: Notes): void {
  for (const { words, place } of entries)
    if (/^include\w?$/.test(words[0] ?? ''))
      notes.ignore('include', words[1] ?? '', place, {
        one: (name) => identified(`${name} is included here: it is read only if you also pass that file`, 'included-file', name),
        many: (count, list) =>
          identified(`${count} files are included (${list}): they are read only if you also pass them`, 'included-files', count, list),
        label: 'included',
      });
}
