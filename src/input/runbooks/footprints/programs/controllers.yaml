# The management controllers of servers. Without an address, ipmitool and racadm talk to the controller of their own host.

ipmitool:
  source: ipmitool(1) of 1.8.19
  controller: true
  ignores: -H= -I= -U= -P= -f= -E -a -A= -C= -L= -p= -N= -R= -k= -y= -c -v
  subcommands:
    chassis power, power:
      subcommands:
        'on': { does: starts <-H or the node> }
        'off': { does: powers off <-H or the node> }
        cycle, reset: { does: resets <-H or the node> }
        soft: { does: shuts down <-H or the node> }
        status: { calls: query, ignores: any }
    sensor thresh, lan set, user set, mc reset, bmc reset: { changes: hardware }
    sensor list, sensor get, sensor reading, sel info, user list, bmc info, dcmi power reading, chassis bootparam get: { calls: query }
    fru, sel, sensor:
      subcommands:
        '': { calls: query }
        save: { calls: query, writes: <first> }
    sdr dump: { calls: query, writes: <first> }
    sdr fill: { unknown: true } # It rewrites the sensor repository.
    chassis status, sdr, sel list, sel elist, lan print, mc info, fru print: { calls: query, ignores: any }
    chassis identify: { calls: notice }
    chassis bootdev, chassis bootparam set: { changes: boot settings }
  examples:
    ipmitool -I lanplus -H worker-1-ipmi.example.com power off: powers off worker-1.example.com
    ipmitool chassis power cycle: resets the node
    ipmitool sensor list: { calls: [query] }
    ipmitool sensor threshold FAN1 lower 0 0 0: unknown
    ipmitool sel save out: { writes: [out], calls: [query] }
    ipmitool chassis bootdev pxe: { changes: [boot settings] }

ipmipower:
  source: ipmipower(8) of FreeIPMI 1.6.10
  controller: true
  unknown: true
  ignores: -D= --driver-type= -u= --username= -p= --password= -P -k= -a= -I= --cipher-suite-id= -l= --privilege-level= -W=
    --workaround-flags= --session-timeout= --on-if-off --wait-until-on --wait-until-off
  options:
    -h, --hostname=: {}
    -n, --on: { does: starts <--hostname> }
    -f, --off: { does: powers off <--hostname> }
    -c, --cycle, -r, --reset: { does: resets <--hostname> }
    --soft: { does: shuts down <--hostname> }
    -s, --stat: { cancels: unknown, calls: query }
  examples:
    ipmipower -h worker-1-bmc,worker-2-bmc:623 --cycle: resets worker-1 worker-2
    ipmipower -h worker-1-bmc --stat: { calls: [query] }
    ipmipower -h worker-1-bmc --on --off: unknown

# Updates and jobs can reboot the host, so they are not listed.
racadm:
  source: a published copy of the output of racadm help, and "serveraction" in the user's guides of Dell's DRAC 4 and iDRAC9
  controller: true
  ignores: -r= -u= -p= --nocertwarn
  subcommands:
    get, getsysinfo, getversion, getsel, getsensorinfo, jobqueue view, serveraction powerstatus: { calls: query, ignores: -i= }
    set, racreset: { changes: hardware }
    serveraction powerup: { does: starts <-r or the node> }
    serveraction powerdown: { does: powers off <-r or the node> }
    serveraction powercycle, serveraction hardreset: { does: resets <-r or the node> }
    serveraction graceshutdown: { does: shuts down <-r or the node> }
  examples:
    racadm getversion: { calls: [query] }
    racadm set BIOS.ProcSettings.LogicalProc Disabled: { changes: [hardware] }
    racadm -r idrac-worker-1 serveraction powercycle: resets worker-1
    racadm -r chassis serveraction -m server-1 powercycle: unknown

# Without --url, it acts on the server of an earlier login.
ilorest:
  source: the commands in ilorest/extensions of iLOrest 3.6
  controller: true
  ignores: --url= -u= --user= -p= --password= --sessionid= --https= --nologo --nocache --logout
  subcommands:
    reboot:
      subcommands:
        '[Oo]n': { does: starts <--url or its default> }
        '[Ff]orce[Oo]ff': { does: powers off <--url or its default> }
        ', [Ff]orce[Rr]estart, [Cc]old[Bb]oot': { does: resets <--url or its default> }
    login, logout: { calls: login }
    get, list, info, select, status, types, serverinfo, serverstate: { calls: query, ignores: -j --json --selector= }
  examples:
    ilorest reboot --url https://worker-1-ilo/: resets worker-1
    ilorest reboot ForceOff --url worker-1-ilo: powers off worker-1
    ilorest reboot PushPowerButton --url worker-1-ilo: unknown
    ilorest serverstate --url worker-1-ilo: { calls: [query] }

# curl's requests for ComputerSystem.Reset are read with this row.
redfishtool:
  source: README.md of DMTF/Redfishtool, and redfishtoollib/Systems.py of 1.1.5
  controller: true
  ignores: -u= --user= -p= --password= -t= --token= -T= --Timeout= -A= --Auth= -S= --Secure= -P= --Prop= -I= --Id= -1 --One -F --First -q -v -s
  options:
    -r, --rhost=: {}
  subcommands:
    Systems reset:
      subcommands:
        On, ForceOn: { does: starts <--rhost> }
        ForceOff: { does: powers off <--rhost> }
        GracefulShutdown: { does: shuts down <--rhost> }
        GracefulRestart: { does: reboots <--rhost> }
        ForceRestart, PowerCycle: { does: resets <--rhost> }
    Systems, Chassis, Managers:
      subcommands:
        ', get, list, collection': { calls: query }
    about, versions, root, serviceRoot: { calls: query }
  examples:
    redfishtool -r worker-1-bmc Systems -1 reset GracefulRestart: reboots worker-1
    redfishtool -r worker-1-bmc Systems -1 get -P PowerState: { calls: [query] }
    redfishtool -r worker-1-bmc Systems reset Nmi: unknown
