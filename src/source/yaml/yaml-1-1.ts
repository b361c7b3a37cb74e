import { isRecord } from '../../model/values.js';
import { memoize } from '../../model/memoize.js';
import { token } from '../../model/place.js';
import type { Source } from '../source.js';

/** go-yaml/yaml `resolve.go` and `decode.go` */
const TRUE = /^(?:y|Y|yes|Yes|YES|on|On|ON)$/;
const FALSE = /^(?:n|N|no|No|NO|off|Off|OFF)$/;
const OCTAL = /^0[0-7]+$/;
const GROUPED = /^[1-9]\d*(?:_\d+)+$/;
const MAY_DIFFER = /[\s[,](?:y|yes|on|n|no|off|0[0-7]+|\d+_[\d_]+)(?:[\]},]|\s+[#}\]]|[ \r]*$)/im;

const mayDiffer = memoize(({ text }: Source) => MAY_DIFFER.test(text));

/** A parsed value as Helm and kubectl read it: in YAML 1.1, an unquoted `off` is false and `0644` is octal. */
export function asYaml11(value: unknown, pointer: string, source: Source): unknown {
  return mayDiffer(source) ? convert(value, pointer, source, true) : value;
}

/** The same for a manifest that goes through kustomize, which quotes `off` when it writes it. */
export function withOctals(value: unknown, pointer: string, source: Source): unknown {
  return mayDiffer(source) ? convert(value, pointer, source, false) : value;
}

function convert(value: unknown, pointer: string, source: Source, hasBooleans: boolean): unknown {
  if (Array.isArray(value)) return value.map((item, index) => convert(item, `${pointer}/${index}`, source, hasBooleans));
  if (isRecord(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [key, convert(item, `${pointer}/${token(key)}`, source, hasBooleans)]),
    );
  const isCandidate =
    typeof value === 'string' ? [TRUE, FALSE, OCTAL, GROUPED].some((form) => form.test(value)) : typeof value === 'number';
  if (!isCandidate) return value;
  const { start, end } = source.locate(pointer);
  if (/["']/.test(source.text.slice(start - 1, start + 1))) return value;
  const written = typeof value === 'string' ? value : source.text.slice(start, end);
  if (OCTAL.test(written)) return Number.parseInt(written, 8);
  if (typeof value !== 'string' || !hasBooleans) return value;
  return GROUPED.test(value) ? Number(value.replaceAll('_', '')) : TRUE.test(value);
}
