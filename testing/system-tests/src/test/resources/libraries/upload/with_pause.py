"""Sends 2,001 lines to each URL at the same time, and prints the status and the number of results."""

import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import requests

pause_s, *urls = sys.argv[1:]


def lines() -> Iterator[bytes]:
    for number in range(2001):
        yield b'{"value":{"type":"JSON","data":%d}}\n' % number
        if number == 0:
            time.sleep(int(pause_s))  # The pause is the input under test.


def upload(url: str) -> str:
    response = requests.post(url, data=lines(), headers={"Content-Type": "application/x-ndjson"})
    results = response.text.count('"offset":')
    return f"{response.status_code} {results} {url}"


with ThreadPoolExecutor(len(urls)) as threads:
    print(*threads.map(upload, urls), sep="\n")
