# A strategic merge patch: list only the values to change.
machine:
  sysctls:
    vm.max_map_count: "262144"
    net.core.somaxconn: "4096"
