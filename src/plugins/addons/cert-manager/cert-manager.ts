/** From cert-manager/cert-manager `deploy/crds`, and `IssuerReference` in `pkg/apis/meta/v1/types.go`. */
import type { Addon } from '../../../kubernetes/addons/addon.js';
import { below, type GeneratedSecret, linksTo } from '../../../model/links.js';
import { textAt } from '../../../model/values.js';

const group = 'cert-manager.io';
const KEY = { key: { field: 'key' } } as const;

const DNS_CREDENTIALS = `acmeDNS.accountSecretRef akamai.accessTokenSecretRef akamai.clientSecretSecretRef akamai.clientTokenSecretRef
  azureDNS.clientSecretSecretRef cloudDNS.serviceAccountSecretRef cloudflare.apiKeySecretRef cloudflare.apiTokenSecretRef
  digitalocean.tokenSecretRef rfc2136.tsigSecretSecretRef route53.accessKeyIDSecretRef route53.secretAccessKeySecretRef`;

/** By default, cert-manager leaves a Secret when the resource that it was created for is deleted. */
const secretNamed = (name: string | undefined): GeneratedSecret[] => (name ? [{ name, outlives: true }] : []);

export const certManager: Addon = {
  name: 'cert-manager',
  requests: [],
  kinds: [
    {
      group,
      kind: 'Certificate',
      links: [
        { path: 'issuerRef.name', kind: `Issuer.${group}`, choice: 'default' },
        { path: 'issuerRef.name', kind: `ClusterIssuer.${group}`, choice: 'explicit', namespace: 'none' },
        ...linksTo('Secret', below('keystores.jks keystores.pkcs12', 'passwordSecretRef.name'), KEY),
      ],
      secrets: (spec) => secretNamed(textAt(spec, 'secretName')),
    },
    {
      group,
      kind: 'Issuer',
      links: [
        { path: 'ca.secretName', kind: 'Secret' },
        ...linksTo('Secret', below(below('acme.solvers.dns01', DNS_CREDENTIALS), 'name'), KEY),
      ],
    },
    // Its Secrets are in a namespace that a flag of the controller sets.
    { group, kind: 'ClusterIssuer', clusterScoped: true },
  ],
  detect: () => [],
};
