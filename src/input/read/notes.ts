import type { Evidence, Finding } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import { worded, type Wording } from '../../model/wording.js';
import { type Assumed, describeDefaults, type InferenceWithDefaults } from './assumed.js';
import { unusedInput } from './explain/problem.js';
import { some } from '../../model/remarks.js';
import type { Doubt } from '../../model/doubt.js';

/** Further locations of a note are only counted. */
const MAX_PLACES = 20;

/** The object that a note is about: a name, or a pair such as a member and its pool. */
type Subject = string | readonly [string, string];

/** The wording of one kind of note, for one object and for many. */
export interface NoteTemplate {
  readonly one: (name: string, second: string) => Wording;
  readonly many: (count: number, names: string) => Wording;
  /** Printed at the source location. */
  readonly label: string;
  readonly remediation?: string;
  /** For input that belongs to no load balancer, and that the join therefore cannot report. */
  readonly doubt?: Doubt;
}

interface Group extends NoteTemplate {
  readonly rule: 'belief' | 'input/ignored' | 'input/reference';
  readonly severity: 'info' | 'warning';
  readonly subjects: Subject[];
  readonly places: Place[];
}

/** Collects what a reader assumed, ignored or could not find. Notes with the same key are reported together. */
export class Notes {
  private readonly groups = new Map<string, Group>();
  private readonly assumed: Assumed[] = [];

  /** Records a default that was applied. */
  assume(assumed: Assumed): void {
    this.assumed.push(assumed);
  }

  /** Records an inference that the user should verify. */
  believe(key: string, name: Subject, place: Place, template: Omit<NoteTemplate, 'label'>): void {
    this.add('belief', 'info', key, name, place, { ...template, label: '' });
  }

  /** Records input that is not simulated. */
  ignore(key: string, name: Subject, place: Place, template: NoteTemplate): void {
    this.add('input/ignored', template.doubt ? 'warning' : 'info', key, name, place, template);
  }

  /** Records an unresolved reference. Use `info` if it is not the user's mistake, such as a built-in object. */
  missing(key: string, name: Subject, place: Place, template: NoteTemplate, severity: 'info' | 'warning' = 'warning'): void {
    this.add('input/reference', severity, key, name, place, template);
  }

  private add(rule: Group['rule'], severity: Group['severity'], key: string, name: Subject, place: Place, template: NoteTemplate): void {
    const id = `${rule} ${key}`;
    const group: Group = this.groups.get(id) ?? { ...template, rule, severity, subjects: [], places: [] };
    this.groups.set(id, group);
    group.subjects.push(name);
    if (group.places.length < MAX_PLACES) group.places.push(place);
  }

  beliefs(): InferenceWithDefaults[] {
    const concluded = [...this.groups.values()].filter((group) => group.rule === 'belief');
    return [
      ...concluded.map((group) => ({ text: worded(wordingOf(group)).message, places: group.places })),
      ...describeDefaults(this.assumed),
    ];
  }

  findings(): Finding[] {
    return [...this.groups.values()].flatMap((group) => {
      const { rule, severity, label, remediation, subjects, doubt } = group;
      const unused = doubt ? { doubt } : { irrelevant: 'the join reports what matters of each load balancer that the cluster uses' };
      if (rule === 'belief') return [];
      const [first, ...rest] = group.places.map((place): Evidence => ({ place, label }));
      return {
        ...unusedInput(rule, first!.place, wordingOf(group), label, { severity, ...unused }),
        evidence: [first!, ...rest],
        ...(remediation !== undefined && { remediation }),
        ...(subjects.length > 1 && { count: subjects.length }),
      };
    });
  }
}

function wordingOf(group: Group): Wording {
  const names = [...new Set(group.subjects.map((subject) => [subject].flat().join('\n')))];
  const [name = '', second = ''] = [group.subjects[0]!].flat();
  if (names.length === 1) return group.one(name, second);
  return group.many(names.length, some(names));
}
