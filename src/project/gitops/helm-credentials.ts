/** Picks from the user's Helm and Docker configuration what belongs to one host. Helm never sees the rest. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, isAbsolute, join } from 'node:path';
import { RenderError } from '../../gitops/render/tools.js';
import { fieldOf, hasContent, type Json, pick, recordAt, recordOf, recordsOf, stringOf, textAt, unlessThrows } from '../../model/values.js';
import { parseYaml } from '../../source/yaml/parse.js';

/** `Entry` in helm/helm `pkg/repo/v1/chartrepo.go`, without `pass_credentials_all`, which sends them to any host that an index names. */
const REPOSITORY_FIELDS = ['username', 'password', 'certFile', 'keyFile', 'caFile', 'insecure_skip_tls_verify'];
/** `ServerAddressFromHostname` in oras-project/oras-go `registry/remote/credentials/registry.go` */
const DOCKER_HUB = { hosts: /^(?:registry-1\.)?docker\.io$/, address: 'https://index.docker.io/v1/' };

/** A relative path is not read: it would lie in the pull request. */
function readConfiguration(file: string): Json {
  return unlessThrows(() => (isAbsolute(file) ? recordOf(parseYaml(file, readFileSync(file, 'utf8')).documents[0]) : {})) ?? {};
}

const urlOf = (text: string): URL | undefined => (URL.canParse(text) ? new URL(text) : undefined);
const hostOf = (address: string): string => address.replace(/^https?:\/\//, '').split('/')[0]!;

export class HelmCredentials {
  private readonly timeout: number;
  /** The output of `helm env`, which names the configuration files of this system. */
  private readonly settings: () => string;
  private readonly registries = new Map<string, Json>();

  /** `timeout` limits each program, in milliseconds. */
  constructor(helm: string, timeout: number) {
    let settings: string | undefined;
    this.timeout = timeout;
    this.settings = () => (settings ??= this.run(helm, 'env', '', { HELM_NO_PLUGINS: '1' }));
  }

  /** An entry of repositories.yaml. It has the credentials of the closest repository with the same scheme, host and port. */
  ofRepository(written: string): Json {
    const url = urlOf(written);
    if (!url) throw new RenderError('the URL of a chart repository is not valid');
    const sharedParts = (entry: Json): number => {
      const [own, other] = [url.pathname, urlOf(stringOf(entry.url))!.pathname].map((path) => path.split('/').filter(Boolean));
      const differing = other!.findIndex((part, index) => part !== own![index]);
      return differing < 0 ? other!.length + 0.5 : differing;
    };
    const [closest = {}] = recordsOf(this.configuration('HELM_REPOSITORY_CONFIG').repositories)
      .filter((entry) => urlOf(stringOf(entry.url))?.origin === url.origin)
      .toSorted((a, b) => sharedParts(b) - sharedParts(a));
    // Helm gets the normalized URL, so it cannot read another host from it.
    return { ...pick(closest, REPOSITORY_FIELDS), url: url.href };
  }

  /** A registry configuration for one host. Like Helm, it falls back to that of Docker. */
  ofRegistry(host: string): Json {
    return this.registries.getOrInsertComputed(host, () => {
      const address = DOCKER_HUB.hosts.test(host) ? DOCKER_HUB.address : host;
      const docker = readConfiguration(join(process.env['DOCKER_CONFIG'] || join(homedir(), '.docker'), 'config.json'));
      const login = this.loginIn(this.configuration('HELM_REGISTRY_CONFIG'), address) ?? this.loginIn(docker, address);
      return { auths: login ? { [address]: login } : {} };
    });
  }

  private loginIn(configuration: Json, address: string): Json | undefined {
    const entry = Object.entries(recordAt(configuration, 'auths')).find(([key]) => hostOf(key) === hostOf(address))?.[1];
    // A store is asked only about hosts that the user has logged in to.
    const helper = stringOf(fieldOf(configuration.credHelpers, address)) || (entry && textAt(configuration, 'credsStore'));
    if (typeof helper !== 'string') return hasContent(entry) ? recordOf(entry) : undefined;
    // The protocol of docker/docker-credential-helpers, as oras-go uses it in `native_store.go`.
    const answer = parseYaml('answer', this.run(`docker-credential-${helper}`, 'get', address, {})).documents[0];
    const [user, secret] = [textAt(answer, 'Username'), textAt(answer, 'Secret')];
    if (secret === undefined) return undefined;
    return user === '<token>' ? { identitytoken: secret } : { auth: Buffer.from(`${user}:${secret}`).toString('base64') };
  }

  private configuration(variable: string): Json {
    return readConfiguration(new RegExp(`^${variable}="(.*)"`, 'm').exec(this.settings())?.[1] ?? '');
  }

  /** Runs one of the user's own programs with their environment, outside the repository. Empty if it fails. */
  private run(program: string, command: string, input: string, variables: NodeJS.ProcessEnv): string {
    const PATH = (process.env['PATH'] ?? '').split(delimiter).filter(isAbsolute).join(delimiter);
    const env = { ...process.env, ...variables, PATH };
    const { status, stdout } = spawnSync(program, [command], { cwd: tmpdir(), env, input, encoding: 'utf8', timeout: this.timeout });
    return status === 0 ? stdout : '';
  }
}
