import type { LoadBalancer } from '../model/inventory.js';
import type { Place } from '../model/place.js';
import type { Fragment, Reading } from '../read/fragment.js';
import type { Notes } from '../read/notes.js';

export const balancerFragment = (format: string, at: Place, loadBalancers: readonly LoadBalancer[], notes: Notes): Fragment => ({
  format,
  authority: 'dumped',
  at,
  loadBalancers,
  beliefs: notes.beliefs(),
  problems: notes.findings(),
});

export const readingOf = (fragment: Fragment): Reading => ({ fragments: [fragment], plans: [], problems: [], invalid: false });
