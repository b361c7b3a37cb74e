/**
 * Tasks with varied arguments, each with the command that does the same. The arguments follow `ansible-doc` of Ansible 7.7, and the
 * commands are model-written. A module whose command is an unknown program is left out, unless its work should be a doubt anyway.
 */
export type Pick = <T>(...options: T[]) => T;

export interface Twins {
  readonly module: string;
  readonly args: Record<string, unknown>;
  readonly command: string;
  /** The command runs on the machine that runs the playbook. */
  readonly isLocal?: true;
}

const FREE_FOLDERS = ['/tmp/work', '/var/backups/nodes', '/root/before', '/var/log/acme', '/etc/apt/sources.list.d'];
const USED_FOLDERS = ['/opt/acme', '/etc/acme', '/etc/cni/net.d', '/var/lib/kubelet/pki', '/mnt/disks/ledger', '/etc/apt/apt.conf.d'];
const HOST = '{{ inventory_hostname }}';

const folderOf = (pick: Pick) => pick(...FREE_FOLDERS, ...USED_FOLDERS);
const fileOf = (pick: Pick) => `${folderOf(pick)}/${pick('settings', 'state.log', 'state.tgz', 'state.conf', 'state.conf.bak')}`;

/** Adds arguments and the options that they stand for. */
function varied(pick: Pick, ...variants: [args: object, options: string][]) {
  const [args, options] = pick([{}, ''], ...variants);
  return { args, options };
}

function file(pick: Pick): Twins {
  const path = pick(fileOf(pick), folderOf(pick), pick('/tmp', '/root', '/var/lib/etcd'));
  const mode = pick('0755', '0700', '0644', '0000', 'u+x');
  const original = fileOf(pick);
  const [args, command] = pick<[object, string]>(
    [{ state: 'absent' }, `rm -rf ${path}`],
    [{ state: 'touch' }, `touch ${path}`],
    [{ state: 'directory' }, `mkdir -p ${path}`],
    [{ state: 'directory', mode }, `mkdir -p ${path} && chmod ${mode} ${path}`],
    [{ state: 'directory', owner: 'nobody' }, `mkdir -p ${path} && chown nobody ${path}`],
    [{ state: 'directory', mode, recurse: true }, `mkdir -p ${path} && chmod -R ${mode} ${path}`],
    [{ mode }, `chmod ${mode} ${path}`],
    [{ group: 'adm' }, `chown :adm ${path}`],
    [{ attributes: '+i' }, `chattr +i ${path}`],
    [{ state: 'link', src: original, force: true }, `ln -sfT ${original} ${path}`],
  );
  return { module: 'file', args: { path, ...args }, command };
}

function writing(pick: Pick): Twins {
  const dest = fileOf(pick);
  const check = pick('nginx -t -c %s', '/opt/check %s');
  const { args, options } = varied(pick, [{ validate: check }, `${check.replace('%s', '/tmp/new')} && `]);
  const [module, own, command] = pick<[string, object, string]>(
    ['copy', { src: '/tmp/new', remote_src: true }, `cp /tmp/new ${dest}`],
    ['copy', { content: 'a' }, `echo a > ${dest}`],
    ['lineinfile', { line: 'a' }, `echo a >> ${dest}`],
    ['lineinfile', { regexp: '^a', state: 'absent' }, `sed -i /^a/d ${dest}`],
    ['blockinfile', { block: 'a' }, `echo a >> ${dest}`],
    ['replace', { regexp: 'a', replace: 'b' }, `sed -i s/a/b/g ${dest}`],
    ['assemble', { src: '/tmp/parts' }, `cat /tmp/parts/* > ${dest}`],
  );
  return { module, args: { dest, ...own, ...args }, command: options + command };
}

function download(pick: Pick): Twins {
  const dest = fileOf(pick);
  const url = 'https://files.example.com/state';
  return { module: pick('get_url', 'uri'), args: { url, dest }, command: `curl -fsS -o ${dest} ${url}` };
}

function archive(pick: Pick): Twins {
  const path = folderOf(pick);
  const dest = fileOf(pick);
  const { args, options } = varied(pick, [{ remove: true }, '--remove-files']);
  return { module: 'archive', args: { path, dest, ...args }, command: `tar -czf ${dest} ${options} ${path}` };
}

function unarchive(pick: Pick): Twins {
  const dest = folderOf(pick);
  const option = pick('--strip-components=1', '--absolute-names', '--recursive-unlink');
  const { args, options } = varied(pick, [{ extra_opts: [option] }, option]);
  const command = `tar -xf /tmp/a.tgz -C ${dest} ${options}`;
  return { module: 'unarchive', args: { src: '/tmp/a.tgz', remote_src: true, dest, ...args }, command };
}

function git(pick: Pick): Twins {
  const dest = folderOf(pick);
  const repo = 'https://git.example.com/acme.git';
  const other = folderOf(pick);
  const { args, options } = varied(pick, [{ depth: 1 }, '--depth 1'], [{ separate_git_dir: other }, `--separate-git-dir ${other}`]);
  return { module: 'git', args: { repo, dest, ...args }, command: `git clone ${options} ${repo} ${dest}` };
}

function synchronize(pick: Pick): Twins {
  const src = `${folderOf(pick)}/`;
  const dest = `${folderOf(pick)}/`;
  const option = pick('--remove-source-files', '--exclude=a', '--delete', '--backup-dir=/etc');
  const { args, options } = varied(pick, [{ delete: true }, '--delete-after'], [{ rsync_opts: [option] }, option]);
  const [mode, operands] = pick(['push', `${src} ${HOST}:${dest}`], ['pull', `${HOST}:${src} ${dest}`]);
  return { module: 'synchronize', args: { mode, src, dest, ...args }, command: `rsync -a ${options} ${operands}`, isLocal: true };
}

function fetch(pick: Pick): Twins {
  const dest = pick(fileOf(pick), 'out/hosts');
  return { module: 'fetch', args: { src: '/etc/hosts', dest, flat: true }, command: `scp ${HOST}:/etc/hosts ${dest}`, isLocal: true };
}

function account(pick: Pick): Twins {
  const [module, args, command] = pick<[string, Twins['args'], string]>(
    ['user', { name: 'ops' }, 'useradd ops'],
    ['user', { name: 'ops', groups: 'docker' }, 'usermod -G docker ops'],
    ['user', { name: 'ops', groups: 'docker', append: true }, 'usermod -aG docker ops'],
    ['user', { name: 'ops', shell: '/bin/false' }, 'usermod -s /bin/false ops'],
    ['user', { name: 'ops', password_lock: true }, 'usermod -L ops'],
    ['user', { name: 'etcd', uid: 900 }, 'usermod -u 900 etcd'],
    ['user', { name: 'ops', state: 'absent' }, 'userdel ops'],
    ['group', { name: 'docker', gid: 900 }, 'groupmod -g 900 docker'],
    ['authorized_key', { user: 'ops', key: 'ssh-ed25519 A' }, 'echo ssh-ed25519 A >> ~ops/.ssh/authorized_keys'],
    ['authorized_key', { user: 'ops', key: 'ssh-ed25519 A', exclusive: true }, 'echo ssh-ed25519 A > ~ops/.ssh/authorized_keys'],
  );
  return { module, args, command };
}

function kernel(pick: Pick): Twins {
  const setting = pick('net.ipv4.ip_forward', 'vm.max_map_count', 'vm.swappiness');
  const value = pick('0', '1', '262144');
  const list = pick('/etc/sysctl.d/90-k8s.conf', fileOf(pick));
  const sets = `sysctl -w ${setting}=${value}`;
  const name = pick('br_netfilter', 'nouveau', 'dccp');
  const [module, args, command] = pick<[string, Twins['args'], string]>(
    ['sysctl', { name: setting, value }, sets],
    ['sysctl', { name: setting, value, sysctl_file: list }, `${sets} && echo ${setting}=${value} >> ${list}`],
    ['modprobe', { name }, `modprobe ${name}`],
    ['modprobe', { name, state: 'absent' }, `modprobe -r ${name}`],
    ['modprobe', { name, persistent: 'absent' }, `modprobe ${name} && sed -i /${name}/d /etc/modules-load.d/k8s.conf`],
  );
  return { module, args, command };
}

function database(pick: Pick): Twins {
  const target = fileOf(pick);
  const dump = { name: 'shop', state: 'dump', target };
  const { args, options } = varied(
    pick,
    [{ single_transaction: true }, '--single-transaction'],
    [{ skip_lock_tables: true }, '--skip-lock-tables'],
    [{ single_transaction: true, dump_extra_args: '--delete-master-logs' }, '--single-transaction --delete-master-logs'],
  );
  return pick<Twins>(
    { module: 'mysql_db', args: { ...dump, ...args }, command: `mysqldump ${options} shop > ${target}` },
    { module: 'mysql_db', args: { name: 'shop', state: 'absent' }, command: "mysql -e 'drop database shop'" },
    { module: 'postgresql_db', args: dump, command: `pg_dump -f ${target} shop` },
    { module: 'postgresql_db', args: { ...dump, state: 'restore' }, command: `pg_restore -d shop ${target}` },
  );
}

function objectStore(pick: Pick): Twins {
  const bucket = pick('dc1-state', 'dc1-backups');
  const object = pick('dc1/config', 'nodes/before.tgz');
  const url = `s3://${bucket}/${object}`;
  const dest = fileOf(pick);
  const [args, command] = pick<[object, string]>(
    [{ mode: 'put', src: '/tmp/backup' }, `aws s3 cp /tmp/backup ${url}`],
    [{ mode: 'copy', copy_src: { bucket: 'backups', object: 'a' } }, `aws s3 cp s3://backups/a ${url}`],
    [{ mode: 'get', dest }, `aws s3 cp ${url} ${dest}`],
    [{ mode: 'getstr' }, `aws s3 cp ${url} -`],
    [{ mode: 'delobj' }, `aws s3 rm ${url}`],
  );
  return { module: 's3_object', args: { bucket, object, ...args }, command };
}

function packages(pick: Pick): Twins {
  const name = pick('firewalld', 'nfs-common', 'curl', 'openssl');
  const [module, args, command] = pick<[string, Twins['args'], string]>(
    ['apt', { name, state: 'latest' }, `apt-get install -y ${name}`],
    ['apt', { name, state: 'latest', only_upgrade: true }, `apt-get install -y --only-upgrade ${name}`],
    ['apt', { name, state: 'latest', autoremove: true }, `apt-get install -y --autoremove ${name}`],
    ['apt', { name, state: 'absent', purge: true }, `apt-get purge -y ${name}`],
    ['apt', { name, state: 'build-dep' }, `apt-get build-dep -y ${name}`],
    ['apt', { name: '*', state: 'absent' }, "apt-get remove -y '*'"],
    ['apt', { update_cache: true }, 'apt-get update'],
    ['apt', { upgrade: 'dist' }, 'apt-get dist-upgrade -y'],
    ['apt', { upgrade: 'dist', dpkg_options: 'force-overwrite' }, 'apt-get dist-upgrade -y -o Dpkg::Options::=--force-overwrite'],
    ['apt', { autoremove: true }, 'apt-get autoremove -y'],
    ['dnf', { name, state: 'latest' }, `dnf install -y ${name}`],
    ['dnf', { name, state: 'removed' }, `dnf remove -y ${name}`],
    ['dnf', { name: '*', state: 'latest' }, 'dnf upgrade -y'],
    ['dnf', { name: '*', state: 'latest', allowerasing: true }, 'dnf upgrade -y --allowerasing'],
    ['dnf', { name, download_only: true }, `dnf install -y --downloadonly ${name}`],
    ['snap', { name: 'lxd', state: 'absent' }, 'snap remove lxd'],
    ['snap', { name: 'lxd' }, 'snap install lxd'],
  );
  return { module, args, command };
}

function service(pick: Pick): Twins {
  const name = pick('cron', 'ssh', 'chronyd', 'nfs-server', 'firewalld', 'apt-daily.timer');
  const [args, ...verbs] = pick<[object, ...string[]]>(
    [{ state: 'started' }, 'start'],
    [{ state: 'stopped' }, 'stop'],
    [{ state: 'restarted' }, 'restart'],
    [{ state: 'reloaded' }, 'reload'],
    [{ enabled: true }, 'enable'],
    [{ enabled: false }, 'disable'],
    [{ masked: true }, 'mask'],
    [{ state: 'restarted', enabled: false }, 'disable', 'restart'],
    [{ state: 'stopped', enabled: false }, 'disable --now'],
  );
  return { module: 'systemd', args: { name, ...args }, command: verbs.map((verb) => `systemctl ${verb} ${name}`).join(' && ') };
}

function settings(pick: Pick): Twins {
  const path = fileOf(pick);
  const folder = folderOf(pick);
  const [module, args, command] = pick<[string, Twins['args'], string]>(
    ['timezone', { name: 'UTC' }, 'timedatectl set-timezone UTC'],
    ['pip', { name: 'kubernetes' }, 'pip install kubernetes'],
    ['pip', { name: 'kubernetes', state: 'absent' }, 'pip uninstall -y kubernetes'],
    ['pip', { name: 'kubernetes', extra_args: `--target ${folder}` }, `pip install --target ${folder} kubernetes`],
    ['pip', { name: 'kubernetes', virtualenv: folder }, `python3 -m venv ${folder} && pip install kubernetes`],
    ['known_hosts', { name: 'db', state: 'absent' }, 'ssh-keygen -R db'],
    ['known_hosts', { name: 'db', key: 'db ssh-ed25519 A', path }, `echo db ssh-ed25519 A >> ${path}`],
    ['apt_key', { file: '/tmp/a.asc', keyring: path }, `gpg --dearmor -o ${path} < /tmp/a.asc`],
    ['apt_repository', { repo: 'ppa:acme/stable' }, 'add-apt-repository -y ppa:acme/stable'],
    ['yum_repository', { name: 'acme', baseurl: 'https://example.com', reposdir: folder }, `echo [acme] > ${folder}/acme.repo`],
    ['dpkg_selections', { name: 'kubelet', selection: 'hold' }, 'apt-mark hold kubelet'],
    ['debconf', { name: 'grub-pc', question: 'a', vtype: 'string', value: 'b' }, 'echo grub-pc a string b | debconf-set-selections'],
  );
  return { module, args, command };
}

/** An argument that no version of the module has, as an option that no version of its program has. */
function withUnknownArgument(pick: Pick): Twins {
  const twins = pick(...KNOWN)(pick);
  return { ...twins, args: { ...twins.args, wipe: true }, command: `${twins.command} && cp --wipe /tmp/a /tmp/b` };
}

const ON_FILES = [file, file, writing, writing, download, archive, unarchive, git, synchronize, fetch];
const KNOWN = [...ON_FILES, account, kernel, database, objectStore, packages, packages, service, service, settings];

export const randomTwins = (pick: Pick): Twins => pick(...KNOWN, withUnknownArgument)(pick);
