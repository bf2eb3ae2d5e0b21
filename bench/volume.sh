# shellcheck shell=bash
# Modelled cloud volumes, each mounted at $run_folder/disk-NODE. Sourced after common.sh.

: "${home:?}" "${run_folder:?}"
devices=()

mount_volume() { # node, gigabytes, MB/s
  local file=$run_folder/volume-$1
  [[ -x $run_folder/cloud-volume ]] || cc -O2 -o "$run_folder/cloud-volume" "$home/bench/cloud-volume.c" -lfuse3
  : >"$file"
  # A real disk does not compete for the CPU. It must outlive Ctrl-C, to be unmounted.
  setsid nice -n -20 "$run_folder/cloud-volume" "$file" "$2" "$3" >"$file.log" 2>&1 &
  until [[ -s $file ]]; do
    kill -0 $! || fail "the volume did not start: see $file.log"
    sleep 0.2
  done
  devices[$1]=$(losetup --find --show --direct-io=on "$file")
  echo 'write through' >"/sys/block/${devices[$1]#/dev/}/queue/write_cache"
  mkfs.ext4 -q -m 0 -E nodiscard,assume_storage_prezeroed=1 "${devices[$1]}"
  mount "${devices[$1]}" "$run_folder/disk-$1"
}

unmount_volumes() {
  for node in "${!devices[@]}"; do
    umount -l "$run_folder/disk-$node" || true
    echo 'write back' >"/sys/block/${devices[node]#/dev/}/queue/write_cache"
    losetup -d "${devices[node]}"
    umount -l "$run_folder/volume-$node"
  done
}
