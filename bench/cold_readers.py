"""The readers of `bench/load --kinds cold`: each reads large records that are not in the page cache."""
import collections
import concurrent.futures
import http.client
import json
import os
import pathlib
import subprocess
import tempfile
import time
import urllib.error
import urllib.request
from collections.abc import Callable

TOPIC = 'large'
CLIENTS = 10
READ_S = 10
RESPONSE_S = 300
# A broker remembers for 5 s which pages were cached.
FORGOTTEN_S = 6
BATCH_BYTES_MAX = 100 << 20
COMPACTED_MB_MAX = 32

# Takes the HTTP port, the Kafka port and the number of partitions, and returns the outcome.
Reader = Callable[[int, int, int], str]


def kcat(port: int, *arguments: str) -> str:
    command = ['kcat', '-b', f'127.0.0.1:{port}', '-X', f'message.max.bytes={BATCH_BYTES_MAX}', '-X', f'socket.timeout.ms={RESPONSE_S * 1000}', *arguments]
    return subprocess.run(command, check=True, capture_output=True, text=True, timeout=RESPONSE_S).stdout


def fill(http_port: int, kafka_port: int, partitions: int, megabytes: int) -> None:
    clusters = f'http://127.0.0.1:{http_port}/v3/clusters'
    with urllib.request.urlopen(clusters) as response:
        cluster = json.load(response)['data'][0]['cluster_id']
    settings = {'max.message.bytes': str(BATCH_BYTES_MAX), 'cleanup.policy': 'compact' if megabytes <= COMPACTED_MB_MAX else 'delete'}
    topic = {'topic_name': TOPIC, 'partitions_count': partitions, 'configs': [{'name': name, 'value': value} for name, value in settings.items()]}
    urllib.request.urlopen(urllib.request.Request(f'{clusters}/{cluster}/topics', json.dumps(topic).encode(), {'Content-Type': 'application/json'})).close()
    with tempfile.NamedTemporaryFile() as value:
        value.write(os.urandom(megabytes * 1_000_000))
        value.flush()
        for partition in range(partitions):
            kcat(kafka_port, '-P', '-t', TOPIC, '-p', str(partition), '-k', str(partition), value.name)


def evict(directory: str) -> None:
    for segment in pathlib.Path(directory).glob(f'data/broker/{TOPIC}-*/*.log'):
        with segment.open() as file:
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
    time.sleep(FORGOTTEN_S)


def look_up(_: int, port: int, partitions: int) -> str:
    found = kcat(port, '-Q', '-m', str(RESPONSE_S), *(f'-t{TOPIC}:{each}:1000' for each in range(partitions))).count('offset 0')
    return 'served' if found == partitions else f'failed ({found} offsets)'


def fetch(_: int, port: int, partitions: int) -> str:
    found = len(kcat(port, '-C', '-t', TOPIC, '-e', '-q', '-f', '.'))
    return 'served' if found == partitions else f'failed ({found} records)'


def over_http(method: str, path: str) -> Reader:
    def read(port: int, *_: int) -> str:
        request = urllib.request.Request(f'http://127.0.0.1:{port}/topics/{TOPIC}/{path}', method=method)
        with urllib.request.urlopen(request, timeout=RESPONSE_S) as response:
            until, size = time.monotonic() + READ_S, 0
            while time.monotonic() < until and (data := response.read1(1 << 20)):
                size += len(data)
        return 'served' if size >= 1_000_000 else 'without a record yet'
    return read


READERS: dict[str, Reader] = {
    'fetch': fetch,
    'lookup by time': look_up,
    'page': over_http('GET', 'records?from=earliest'),
    'page from a time': over_http('GET', 'records?from=2020-01-01'),
    'last records': over_http('GET', 'records?from=-1'),
    'single record': over_http('GET', 'partitions/0/records/0'),
    'table': over_http('GET', 'table/0'),
    'stream': over_http('GET', 'sse?from=earliest'),
    'search': over_http('GET', 'records?search=a'),
    'queue': over_http('POST', 'queues/workers/receive?limit=10&wait=20s'),
}


def together(read: Reader, http_port: int, kafka_port: int, partitions: int) -> str:
    """Runs several clients at once, and counts their outcomes."""
    def one(_: int) -> str:
        try:
            return read(http_port, kafka_port, partitions)
        except urllib.error.HTTPError as error:
            return f'refused ({error.code})'
        except (OSError, http.client.HTTPException, subprocess.SubprocessError) as failure:
            return f'failed ({type(failure).__name__})'
    with concurrent.futures.ThreadPoolExecutor(CLIENTS) as clients:
        outcomes = collections.Counter(clients.map(one, range(CLIENTS)))
    return ', '.join(f'{count} {name}' for name, count in sorted(outcomes.items()))
