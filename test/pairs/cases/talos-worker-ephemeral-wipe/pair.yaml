cluster: talos
fault: "The reset does not limit the wipe to the EPHEMERAL partition, so it erases the whole system disk of worker-1, including its machine configuration. The node never rejoins, and the maintenance is stuck until it is reinstalled."
reportedBy: [plan/gate-never-holds, plan/left-down]
