/** Decides from a name whether its value is a credential. */
import { memoizeRecent } from '../../model/memoize.js';

/** Parts of keys in Kubernetes objects, kubeconfig files, BIG-IP, keepalived and HAProxy. */
const PARTS =
  /password|passwd|passphrase|secret|token|credential|private[-_]?key|api[-_]?key|access[-_]?key|auth[-_]?pass|bind-pw|cookie-key/i;
const WHOLE = /^(?:.*\.)?(?:client-key-data|community|authorization|htpasswd|dockerconfigjson|dockercfg)$/i;
/** Keys that only refer to a secret, or describe it. */
const HARMLESS =
  /^(automountserviceaccounttoken|secret(s|name|ref|keyref|names)?|imagepullsecrets?|tokenexpiration\w*|expirationseconds|serviceaccounttoken\w*|token-?ttl|enable-bootstrap-token-auth)$/i;

/** For the `name` beside a `value`, as in a container's environment. */
export const isSecretName = (word: string): boolean => PARTS.test(word) || WHOLE.test(word);
/** For a key of a Kubernetes object or of a load balancer's configuration. */
export const isSecretKey = (key: string): boolean => isSecretName(key) && !HARMLESS.test(key);

const oneOf = (words: string): RegExp => new RegExp(`^(?:${words.replaceAll(/\s+/g, '|')})$`);

/** Abbreviations, which count only as whole words of a name. */
const ABBREVIATION = oneOf(
  '(?:ssh|db|pg|root|admin|user|bmc|ipmi|ilo|sudo|bind|require|store|key)?(?:pass|pw|pwd|pswd) passcode creds? psk pat jwt bearer community',
);
const LAST_WORD = oneOf('(?:master)?auth authorization cookie otp pin phrase (?:activation|auth|master|license|routing)keys? regcode');
const KIND_OF_KEY =
  oneOf(`account activation admin app application auth certificate client encrypt(?:ion)? gossip hmac integration join licen[cs]e
  master preshared recovery root routing service shared signing subscription unseal`);
/** `TOKEN_FILE` and `--password-stdin` describe a credential, and `--ask-pass` and `rotate_token` are switches. */
const DESCRIBES = oneOf(`files? path dir names? refs? ttl ur[il] endpoint length len type stdin users? username count enabled required
  namespace ns expir\\w+ seconds days timeout prompt policy mode method version selector hash store provider command cmd script env var`);
const SWITCH = oneOf('ask no skip use show print enable disable rotate update has is check generate');

const wordsOf = (name: string): string[] =>
  name
    .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z]+/)
    .filter(Boolean);

/** Whether a name says where a credential is kept or how it is used, as `token_file` and `username` do. */
export const isDescriptive = (name: string): boolean => DESCRIBES.test(wordsOf(name).at(-1) ?? '');

/** Password, passphrase, key, token and credential in Chinese. */
export const CHINESE_NAME = /密码|密碼|口令|密钥|秘钥|密鑰|令牌|凭证|凭据/;

/** For the name of a variable, an option, a header or a table column. People abbreviate these more than APIs do. */
export const isSecretVariable = memoizeRecent(suggestsSecret, 5000);

function suggestsSecret(name: string): boolean {
  if (name.length > 100 || name === 'PWD' || (HARMLESS.test(name) && !/^secret$/i.test(name))) return false;
  const words = wordsOf(name);
  const last = words.at(-1) ?? '';
  if (/pass\w*[-_]?hash$/i.test(name)) return true;
  if (DESCRIBES.test(last) || SWITCH.test(words[0] ?? '')) return false;
  if (isSecretName(name) || LAST_WORD.test(last) || words.some((word) => ABBREVIATION.test(word))) return true;
  return /^keys?$/.test(last) && KIND_OF_KEY.test(words.at(-2) ?? '');
}
