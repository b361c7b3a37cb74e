/** A SopsSecret owns one Secret for each template (isindir/sops-secrets-operator `internal/controllers/sopssecret_controller.go`). */
import type { Addon } from '../../../kubernetes/addons/addon.js';
import type { GeneratedSecret } from '../../../model/links.js';
import { type Json, listAt, recordAt, textAt } from '../../../model/values.js';

/** SOPS encrypts values and never keys, but it may encrypt the names too. */
function secrets(spec: Json): GeneratedSecret[] | undefined {
  const generated = listAt(spec, 'secretTemplates').map((template) => ({
    name: textAt(template, 'name') ?? '',
    keys: ['stringData', 'data'].flatMap((field) => Object.keys(recordAt(template, field))),
  }));
  return generated.some(({ name }) => name.startsWith('ENC[')) ? undefined : generated;
}

export const sopsSecretsOperator: Addon = {
  name: 'SOPS Secrets Operator',
  requests: [],
  kinds: [{ group: 'isindir.github.com', kind: 'SopsSecret', secrets }],
  detect: () => [],
};
