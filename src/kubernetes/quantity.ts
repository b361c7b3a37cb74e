import type { Resources } from '../generated/documents.js';
import { memoizeRecent } from '../model/memoize.js';

/** Amounts by resource, as whole numbers that add up exactly: `cpu` in thousandths, everything else in its own unit. */
export type Amounts = Readonly<Record<string, number>>;

/** Powers of ten, and of 1024, by their suffix (kubernetes `staging/src/k8s.io/apimachinery/pkg/api/resource/quantity.go`, "Quantity"). */
const TENS: Readonly<Record<string, number>> = { n: -9, u: -6, m: -3, '': 0, k: 3, M: 6, G: 9, T: 12, P: 15, E: 18 };
const BINARY = ['Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'];

/**
 * Parses a quantity, rounding up like the scheduler (`pkg/scheduler/framework/types.go`, Resource.Add: MilliValue for cpu, Value for the
 * rest). Undefined if it is not a quantity.
 */
export function amountOf(resource: string, quantity: unknown): number | undefined {
  if (typeof quantity !== 'string' && typeof quantity !== 'number') return undefined;
  if (Number.isSafeInteger(quantity) && resource !== 'cpu' && (quantity as number) > 0) return quantity as number;
  return (resource === 'cpu' ? parseThousandths : parseUnits)(String(quantity));
}

/** A dump repeats a few quantities for thousands of containers. */
const parseThousandths = memoizeRecent((text) => parseAmount(text, 3));
const parseUnits = memoizeRecent((text) => parseAmount(text, 0));

/** An amount has no sign, and at least one digit. */
function parseAmount(text: string, scale: number): number | undefined {
  const value = /^\.?\d/.test(text) ? parseQuantity(text, scale) : undefined;
  return value && Math.ceil(value);
}

/** The value of a quantity, with its sign and fraction, times ten to the power of `scale`. Undefined if the text is not a quantity. */
export function parseQuantity(text: string, scale = 0): number | undefined {
  const [, sign, digits, suffix = ''] = /^(?=.)([-+]?)(\d*(?:\.\d*)?)([numkMGTPE]|[KMGTPE]i|[eE][-+]?\d+)?$/.exec(text) ?? [];
  if (digits === undefined) return undefined;
  const power = BINARY.indexOf(suffix) + 1;
  const exponent = power > 0 ? 0 : (TENS[suffix] ?? Number(suffix.slice(1)));
  // Scale in the exponent, because 0.57 * 1000 exceeds 570 in floating point.
  return Number(`${sign}0${digits}e${exponent + scale}`) * 1024 ** power;
}

/** Parses a resource list, skipping invalid quantities. */
export function amountsOf(resources: Resources): Amounts {
  const amounts: Record<string, number> = {};
  for (const name in resources) {
    const amount = amountOf(name, resources[name]);
    if (amount !== undefined) amounts[name] = amount;
  }
  return amounts;
}

/** Converts amounts to the inventory's units: cores, bytes and counts. */
export function resourcesOf(amounts: Amounts): Resources {
  const resources: Record<string, number> = {};
  for (const name in amounts) resources[name] = name === 'cpu' ? amounts[name]! / 1000 : amounts[name]!;
  return resources;
}

/**
 * Formats an amount: `1.5 CPU cores`, `12.3 GiB`, `110 pods`, `2 nvidia.com/gpu`. If it is shown `beside` another amount, it uses that
 * amount's unit and enough digits to tell the two apart.
 */
export function formatQuantity(resource: string, amount: number, beside = amount): string {
  const [unit, name] = unitOf(resource, beside);
  const rounded = (value: number, digits: number) => Math.round((value / unit) * 10 ** digits) / 10 ** digits;
  const plain = rounded(amount, 1) !== 0 && (amount === beside || rounded(amount, 1) !== rounded(beside, 1));
  const digits = plain ? 1 : 3;
  const value = rounded(amount, digits);
  return `${value} ${value === 1 ? name.replace(/(core|pod)s$/, '$1') : name}`;
}

function unitOf(resource: string, amount: number): readonly [number, string] {
  if (resource === 'cpu') return [1000, 'CPU cores'];
  if (resource !== 'memory' && !/storage|^hugepages-/.test(resource)) return [1, resource];
  const [size, name] = amount >= 1024 ** 3 ? [1024 ** 3, 'GiB'] : [1024 ** 2, 'MiB'];
  return [size, resource === 'memory' ? name : `${name} of ${resource}`];
}
