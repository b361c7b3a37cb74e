/**
 * The arguments that the footprint of a module reflects, or that cannot change it. They are from `ansible-doc` of Ansible 7.7.
 * Those that pass on options or name further files, such as `extra_args` and `separate_git_dir`, are left out on purpose.
 */
import { wordSet } from '../jinja/values.js';

const ATTRIBUTES = 'mode owner group seuser serole setype selevel unsafe_writes attributes attr';
const EDIT = `${ATTRIBUTES} path dest destfile name backup validate`;
const HTTP = `${ATTRIBUTES} url dest force ciphers decompress use_proxy validate_certs timeout headers url_username url_password password
  force_basic_auth client_cert client_key http_agent unredirected_headers use_gssapi use_netrc`;
const POSTGRESQL = `login_user login login_password login_host host login_unix_socket unix_socket port login_port ssl_mode ca_cert ssl_rootcert
  ssl_cert ssl_key connect_params session_role trust_input db`;
const APT = `name package pkg state update_cache update-cache update_cache_retries update_cache_retry_max_delay cache_valid_time purge
  default_release default-release install_recommends install-recommends force clean allow_unauthenticated allow-unauthenticated
  allow_downgrade allow-downgrade allow_downgrades allow-downgrades allow_change_held_packages upgrade dpkg_options deb autoremove autoclean
  policy_rc_d only_upgrade fail_on_autoremove force_apt_get lock_timeout`;
const DNF = `name pkg list state use_backend enablerepo disablerepo disable_gpg_check releasever autoremove exclude skip_broken update_cache
  expire-cache update_only security bugfix enable_plugin disable_plugin disable_excludes validate_certs sslverify allow_downgrade
  install_repoquery download_only lock_timeout install_weak_deps allowerasing nobest cacheonly`;

/** Keyed by space-separated names. */
const ARGUMENTS: Readonly<Record<string, string>> = {
  'command shell raw script': '_raw cmd argv creates removes chdir executable stdin stdin_add_newline strip_empty_ends warn',
  expect: 'command creates removes chdir responses timeout echo',
  file: `${ATTRIBUTES} path dest name state src recurse force follow modification_time modification_time_format access_time
    access_time_format`,
  copy: `${ATTRIBUTES} src content dest backup force directory_mode remote_src follow local_follow checksum decrypt validate`,
  template: `${ATTRIBUTES} src dest backup force follow validate newline_sequence block_start_string block_end_string variable_start_string
    variable_end_string comment_start_string comment_end_string trim_blocks lstrip_blocks output_encoding`,
  lineinfile: `${EDIT} regexp regex search_string state line value backrefs insertafter insertbefore create firstmatch`,
  blockinfile: `${EDIT} state marker block content insertafter insertbefore create marker_begin marker_end`,
  replace: `${EDIT} regexp replace after before encoding`,
  ini_file: `${ATTRIBUTES} path dest section option value values backup state exclusive no_extra_spaces create allow_no_value`,
  assemble: `${ATTRIBUTES} src dest backup delimiter remote_src regexp ignore_hidden validate decrypt`,
  acl: 'path name state follow default entity etype permissions entry recursive recurse use_nfsv4_acls recalculate_mask',
  tempfile: 'state path prefix suffix',
  get_url: `${HTTP} username tmp_dest backup checksum`,
  uri: `${HTTP} user body body_format method return_content follow_redirects creates removes status_code ca_path src remote_src unix_socket`,
  archive: `${ATTRIBUTES} path format dest exclude_path exclusion_patterns force_archive remove`,
  unarchive: `${ATTRIBUTES} src dest copy creates io_buffer_size list_files exclude include keep_newer extra_opts remote_src validate_certs
    decrypt`,
  git: `repo name dest version accept_hostkey accept_newhostkey key_file reference remote refspec force depth clone update bare umask recursive
    single_branch track_submodules verify_commit gpg_whitelist`,
  synchronize: `src dest dest_port mode archive checksum compress existing_only delete dirs recursive links copy_links perms times owner group
    rsync_path rsync_timeout set_remote_user use_ssh_args ssh_connection_multiplexing rsync_opts partial verify_host private_key link_dest
    delay_updates`,
  fetch: 'src dest fail_on_missing validate_checksum flat',
  authorized_key: 'user key path manage_dir state key_options exclusive validate_certs comment follow',
  sysctl: 'name key value val state ignoreerrors reload sysctl_file sysctl_set',
  modprobe: 'name state params persistent',
  postgresql_db: `${POSTGRESQL} name owner template encoding lc_collate lc_ctype state force target maintenance_db conn_limit tablespace`,
  postgresql_ping: `${POSTGRESQL} login_db`,
  mysql_db: `login_user login_password login_host login_port login_unix_socket connect_timeout config_file ca_cert ssl_ca client_cert ssl_cert
    client_key ssl_key check_hostname name db state collation encoding target single_transaction quick ignore_tables hex_blob force
    skip_lock_tables use_shell unsafe_login_password restrict_config_file check_implicit_admin config_overrides_defaults pipefail`,
  's3_object aws_s3': `access_key aws_access_key_id aws_access_key ec2_access_key secret_key aws_secret_access_key aws_secret_key ec2_secret_key
    session_token aws_session_token security_token aws_security_token access_token profile aws_profile endpoint_url ec2_url aws_endpoint_url
    s3_url aws_ca_bundle validate_certs aws_config region aws_region ec2_region bucket dest encrypt encryption_mode expiry expiration headers
    marker max_keys metadata mode object sig_v4 permission prefix version overwrite force retries retry dualstack rgw src content
    content_base64 ignore_nonexistent_bucket encryption_kms_key_id copy_src validate_bucket_name`,
  apt: APT,
  'yum dnf dnf5': DNF,
  // It passes its arguments on to the module of the host's package manager.
  package: `${APT} ${DNF} use`,
  zypper: 'name pkg state type disable_gpg_check disable_recommends update_cache refresh oldpackage',
  pacman: 'name package pkg state remove_nosave update_cache upgrade reason reason_for',
  apk: 'name state available no_cache repository update_cache upgrade',
  snap: 'name state classic channel',
  pip: 'name version requirements virtualenv virtualenv_site_packages virtualenv_python state extra_args editable chdir executable umask',
  apt_key: 'id data file keyring url keyserver state validate_certs',
  apt_repository: `repo state mode update_cache update-cache update_cache_retries update_cache_retry_max_delay validate_certs filename codename
    install_python_apt`,
  yum_repository: `${ATTRIBUTES} async bandwidth baseurl cost deltarpm_metadata_percentage deltarpm_percentage description enabled enablegroups
    exclude failovermethod file gpgcakey gpgcheck gpgkey module_hotfixes http_caching include includepkgs ip_resolve keepalive keepcache
    metadata_expire metadata_expire_filter metalink mirrorlist mirrorlist_expire name password priority protect proxy proxy_password
    proxy_username repo_gpgcheck reposdir retries s3_enabled skip_if_unavailable ssl_check_cert_permissions sslcacert ca_cert sslclientcert
    client_cert sslclientkey client_key sslverify validate_certs state throttle timeout ui_repoid_vars username`,
  rpm_key: 'key state validate_certs fingerprint',
  dpkg_selections: 'name selection',
  'yum_versionlock dnf_versionlock': 'name raw state',
  helm_repository: `repo_name name repo_url url repo_username username repo_password password repo_state state pass_credentials host api_key
    validate_certs verify_ssl ca_cert ssl_ca_cert context kube_context kubeconfig kubeconfig_path force_update force`,
  known_hosts: 'name host key path hash_host state',
  'service systemd systemd_service sysvinit': `name service unit state enabled masked force daemon_reload daemon-reload daemon_reexec
    daemon-reexec scope no_block use pattern sleep runlevel runlevels daemonize`,
};

/** By module. Any argument that is not listed gives a task an unknown footprint. */
export const KNOWN_ARGUMENTS: ReadonlyMap<string, ReadonlySet<string>> = new Map(
  Object.entries(ARGUMENTS).flatMap(([modules, names]) => modules.split(' ').map((module) => [module, wordSet(names)] as const)),
);
