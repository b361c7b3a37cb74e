import { generateKeyPairSync } from 'node:crypto';

/** Writes a file into the lab's folder and returns its path. */
export type Write = (name: string, text: string) => string;

/** Flags of an API server that accepts the token "lab". It listens on loopback, and only during a test. */
export function trusting(write: Write): Readonly<Record<string, string>> {
  const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  return {
    'service-account-issuer': 'https://lab',
    'service-account-key-file': write('service-accounts.pub', publicKey.export({ type: 'spki', format: 'pem' }) as string),
    'service-account-signing-key-file': write('service-accounts.key', privateKey.export({ type: 'pkcs8', format: 'pem' }) as string),
    'token-auth-file': write('tokens.csv', 'lab,lab,1,system:masters\n'),
    'authorization-mode': 'AlwaysAllow',
    'service-cluster-ip-range': '10.96.0.0/16',
    'disable-admission-plugins': 'ServiceAccount',
  };
}

/** What a client of such a server is told, as text. */
export const kubeconfig = (server: string): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'lab', cluster: { server, 'insecure-skip-tls-verify': true } }],
    users: [{ name: 'lab', user: { token: 'lab' } }],
    contexts: [{ name: 'lab', context: { cluster: 'lab', user: 'lab' } }],
    'current-context': 'lab',
  });
