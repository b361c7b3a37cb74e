import { quietCursor } from '../../../../model/cursor.js';
import { flagsOf } from '../static-pods.js';
import { isSecretKey } from '../../../../source/secrets/names.js';
import { type Json, recordOf, recordsOf, stringOf } from '../../../../model/values.js';
import { REDACTED } from '../../../../kubernetes/kept-fields.js';

/** Flags whose text values are kept. */
const TEXT_FLAGS = new Set(
  `address admission-control api-audiences authorization-mode cloud-provider cluster-cidr controllers disable-admission-plugins
  enable-admission-plugins etcd-servers feature-gates ipvs-scheduler leader-elect-resource-lock name proxy-mode
  runtime-config service-account-issuer service-cluster-ip-range vip advertise-address endpoint-reconciler-type`.split(/\s+/),
);

/** A boolean, number or duration, or nothing. */
const PLAIN_VALUE = /^(?:true|false|-?[\d.]+|(?:[\d.]+(?:ms|[smh]))+|)$/;
/** Abbreviations that `isSecretKey` does not cover, such as kube-vip's `--peerPass`. */
const CREDENTIAL_NAME = /(?:pass|pwd?|pin|key)$/i;

/** Removes user information and query strings from the URLs in a text. */
export const withoutUrlCredentials = (text: unknown): string =>
  stringOf(text)
    .replace(/:\/\/[^/\s]*@/g, '://')
    .replace(/\?[^,\s]*/g, '');

function flagValue(name: string, value: unknown): string {
  const text = String(value);
  if (TEXT_FLAGS.has(name.replace(/^--/, '').replaceAll('_', '-'))) return withoutUrlCredentials(text);
  if (text === 'true' || text === 'false') return text;
  return PLAIN_VALUE.test(text) && !isSecretKey(name) && !CREDENTIAL_NAME.test(name) ? text : REDACTED;
}

/** The flags of a container as `--name=value`. Every name is kept, because upgrades remove flags. */
export function containerFlags(container: Json): string[] {
  const flags = flagsOf(quietCursor(container));
  const commandLine = JSON.stringify([container.command, container.args]);
  // A bare word with one dash may be a value: `--password -abc`, `-pabc`.
  const isFlag = (name: string): boolean => commandLine.includes(`--${name}`) || commandLine.includes(`-${name}=`);
  return Object.keys(flags)
    .filter(isFlag)
    .map((name) => `--${name}=${flagValue(name, flags[name])}`);
}

/** kubeadm's `extraArgs`: a mapping up to v1beta3, a list from v1beta4 on. */
export function trimExtraArgs(args: unknown): unknown {
  if (Array.isArray(args)) return recordsOf(args).map(({ name, value }) => ({ name, value: flagValue(stringOf(name), value) }));
  return Object.fromEntries(Object.entries(recordOf(args)).map(([name, value]) => [name, flagValue(name, value)]));
}
