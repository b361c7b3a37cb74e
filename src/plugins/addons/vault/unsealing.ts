import { type Json, recordsOf, stringOf } from '../../../model/values.js';
import { REDACTED } from '../../../kubernetes/kept-fields.js';
import { type Cursor, children, text } from '../../../model/cursor.js';
import { imageOf } from '../../../input/read/kubectl/image.js';

/** The image names of Vault and of its fork, OpenBao. */
const VAULTS: ReadonlySet<string> = new Set(['vault', 'vault-enterprise', 'openbao', 'openbao-ubi', 'openbao-hsm-ubi']);

const isVault = (image: string): boolean => /vault|openbao/.test(image) && VAULTS.has(imageOf(image).name);

/** Sidecars that unseal a server (https://bank-vaults.dev/docs/operator/). */
const UNSEALS = /unseal|bank-vaults/;

/**
 * Variables that configure auto-unseal (https://developer.hashicorp.com/vault/docs/configuration/seal), or a development server, which
 * starts unsealed.
 */
const OWN_KEY = /^(?:VAULT|BAO)_(?:DEV_|SEAL_TYPE|AWSKMS_SEAL_|GCPCKMS_SEAL_|AZUREKEYVAULT_|OCIKMS_SEAL_|TRANSIT_SEAL_|HSM_)/;

/**
 * How a Vault server is unsealed; undefined for other workloads, including agents, which use the same image. A server starts sealed
 * (https://developer.hashicorp.com/vault/docs/concepts/seal), and the workload does not show whether its configuration has auto-unseal.
 */
export function unsealedByOf(spec: Cursor): 'itself' | 'unknown' | undefined {
  const containers = children(spec, 'containers');
  const server = containers.find(
    (one) => isVault(text(one, 'image') ?? '') && !/agent/.test(JSON.stringify([one.value['name'], one.value['args']])),
  );
  if (!server) return undefined;
  const opens =
    containers.some((one) => UNSEALS.test(text(one, 'image') ?? '')) ||
    children(server, 'env').some(({ value: { name, value } }) => OWN_KEY.test(String(name)) && value !== 'shamir');
  return opens ? 'itself' : 'unknown';
}

/** What a snapshot keeps of a server. The names of its variables show whether it unseals itself, and their values are secret keys. */
export function sealSettings(container: Json): Json {
  const variables = recordsOf(container.env).filter(({ name }) => /^(?:VAULT|BAO)_/.test(stringOf(name)));
  const configFlags = JSON.stringify(container.args ?? []).match(/-config[= ]/g) ?? [];
  return {
    ...(configFlags.length > 1 && { args: configFlags.map(() => `-config=${REDACTED}`) }),
    ...(JSON.stringify(container.args ?? []).includes('agent') && { args: ['agent'] }),
    env: variables.map(({ name, value }) => ({ name, value: value === 'shamir' ? value : REDACTED })),
  };
}
