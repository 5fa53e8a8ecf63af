"""The labs of one pytest process. Each worker of pytest-xdist is such a process."""

from coffer_pytest.errors import LabError
from coffer_pytest.lab import Lab
from coffer_pytest.options import Options
from coffer_pytest.process import LabProcess

RUNNING_MAX = 3


class Pool:
    def __init__(self) -> None:
        # The lab that was used last comes last.
        self._running: dict[Options, tuple[LabProcess, Lab]] = {}
        self._failures: dict[Options, str] = {}

    def take(self, options: Options, reset: bool) -> Lab:
        """Returns a lab without faults. With `reset`, it also has nothing else of an earlier test."""
        if options in self._running:
            process, lab = self._running[options] = self._running.pop(options)
            if process.is_running():
                try:
                    if reset:
                        lab.reset()
                    elif lab.faults():
                        lab.heal()
                    return lab
                except LabError:
                    # A test may damage a lab beyond repair. That must not fail the tests after it.
                    pass
            self._stop(options)
        return self._start(options)

    def _start(self, options: Options) -> Lab:
        # Otherwise each test would wait for the same failure.
        if options in self._failures:
            raise LabError(self._failures[options])
        if len(self._running) == RUNNING_MAX:
            self._stop(next(iter(self._running)))
        try:
            process = LabProcess(options)
        except LabError as failure:
            self._failures[options] = str(failure)
            raise
        lab = Lab(process.description)
        self._running[options] = process, lab
        return lab

    def _stop(self, options: Options) -> None:
        self._running.pop(options)[0].close()

    def close(self) -> None:
        for options in list(self._running):
            self._stop(options)
