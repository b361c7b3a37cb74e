/** What validation adds to model/values.ts: a field collects the faults found in it, and reading a placeholder ends the check. */
import { parseQuantity } from '../quantity.js';
import { fieldOf, isRecord, unlessThrows } from '../../model/values.js';
import type { Fault, FaultType, Path } from './fault.js';

/** Stands for a value that cannot be judged: a placeholder, or one whose type has been reported as wrong. */
export const UNKNOWN = Symbol('unknown');

export const containsUnknown = (value: unknown): boolean =>
  value === UNKNOWN || (typeof value === 'object' && value !== null && Object.values(value).some(containsUnknown));

/** Variables of Flux, envsubst and kustomize, templates, SOPS ciphertext, and the references of vals and argocd-vault-plugin. */
const PLACEHOLDER = /\$[{(A-Z_a-z]|\{\{|^ENC\[|^(?:secret)?ref\+\w+:\/\/|<path:|^<[^<>\n]+>$/;
/** Flux substitutes in the text of a manifest, so a variable may become a list, a mapping, a number, null or a quoted string. */
const PARSED_AGAIN = /^(?:["'[{]|-?\d*\.?\d+$(?<!^\d+)|null$|$)/;

export const isPlaceholder = (text: string, isSubstituted: boolean): boolean =>
  PLACEHOLDER.test(text) || (isSubstituted && PARSED_AGAIN.test(text));

/** Ends a check that has read a value which cannot be judged. */
const UNDECIDED = new Error('undecided');

/** Runs a check as far as its values are known. */
export const attempt = (check: () => void): void => unlessThrows(check, UNDECIDED);

/** As in Go, an absent field reads as the zero value of its type. */
export class Field {
  /** May be UNKNOWN. */
  readonly raw: unknown;
  readonly path: Path;
  readonly parent: Field | undefined;
  private readonly faults: Fault[];

  constructor(raw: unknown, faults: Fault[], parent?: Field, key?: string | number) {
    this.raw = raw;
    this.faults = faults;
    this.parent = parent;
    this.path = parent ? [...parent.path, key!] : [];
  }

  get value(): unknown {
    if (this.raw === UNKNOWN) throw UNDECIDED;
    return this.raw;
  }

  get key(): string {
    const key = String(this.path.at(-1));
    if (isPlaceholder(key, false)) throw UNDECIDED;
    return key;
  }

  get root(): Field {
    return this.parent?.root ?? this;
  }

  get isSet(): boolean {
    return this.raw != null;
  }

  /** Whether it is absent, `""`, 0, false or a list without items. */
  get isZero(): boolean {
    return Array.isArray(this.value) ? this.value.length === 0 : !this.value;
  }

  get text(): string {
    return typeof this.value === 'string' ? this.value : '';
  }

  /** NaN if it is absent, so that every comparison is false. */
  get number(): number {
    return typeof this.value === 'number' ? this.value : Number.NaN;
  }

  /** NaN if it is absent or no quantity. */
  get quantity(): number {
    return typeof this.value === 'number' ? this.value : (parseQuantity(this.text.trim()) ?? Number.NaN);
  }

  /** The items of a list or the entries of a mapping. */
  get children(): Field[] {
    const { value } = this;
    if (Array.isArray(value)) return value.map((item, index) => new Field(item, this.faults, this, index));
    return isRecord(value) ? Object.keys(value).map((key) => this.entry(key)) : [];
  }

  entry(key: string): Field {
    return new Field(this.raw === UNKNOWN ? UNKNOWN : fieldOf(this.raw, key), this.faults, this, key);
  }

  /** The field at keys joined with dots. */
  at(path: string): Field {
    return path.split('.').reduce<Field>((field, key) => field.entry(key), this);
  }

  /** The fields that are set, at paths separated by white space. `*` stands for all children. */
  all(paths: string): Field[] {
    const step = (fields: Field[], key: string): Field[] =>
      fields.flatMap((field) => (key === '*' && field.raw !== UNKNOWN ? field.children : [field.entry(key)])).filter(({ isSet }) => isSet);
    return paths.split(/\s+/).flatMap((path) => path.split('.').reduce(step, [this]));
  }

  texts(paths: string): string[] {
    return this.all(paths).map(({ text }) => text);
  }

  report(type: FaultType, reason: string): void {
    this.faults.push({ type, path: this.path, reason });
  }

  refuse(reason: string): void {
    this.report('invalid', reason);
  }

  warn(reason: string): void {
    this.report('warning', reason);
  }

  /** See `Fault.stillWorks`. */
  deprecate(reason: string): void {
    this.faults.push({ type: 'warning', path: this.path, reason, stillWorks: true });
  }

  /** See `Fault.isReleased`. */
  refuseAsReleased(clause: string): void {
    this.faults.push({ type: 'invalid', path: this.path, reason: clause, isReleased: true });
  }
}
