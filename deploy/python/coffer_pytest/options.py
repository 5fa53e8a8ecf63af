"""The kind of lab that a test asks for."""

from collections.abc import Mapping
from dataclasses import dataclass, fields
from pathlib import Path
from typing import Any


@dataclass(frozen=True)
class Options:
    """Tests with equal options share a lab. The lab itself checks the values."""

    zones: int | None = None
    zone_ids: tuple[str, ...] = ()
    nodes: int = 1
    drives: int = 1
    region: str | None = None
    config: Path | None = None
    strict: bool = True

    @staticmethod
    def of(given: Mapping[str, Any], folder: Path) -> "Options":
        """Reads the arguments of markers. A relative path of a configuration file begins in the folder."""
        known = [field.name for field in fields(Options)]
        values = dict(given)
        for name in values:
            if name not in known:
                raise ValueError(f"the marker coffer has no argument {name}; it has {', '.join(known)} and reset")
        zone_ids = values.get("zone_ids", ())
        values["zone_ids"] = tuple(zone_ids.replace(",", " ").split() if isinstance(zone_ids, str) else zone_ids)
        values["config"] = folder / values["config"] if values.get("config") else None
        return Options(**values)

    def arguments(self) -> list[str]:
        """Returns the options of `coffer lab up`."""
        zones = (len(self.zone_ids) or 1) if self.zones is None else self.zones
        words = [f"--zones={zones}", f"--nodes={self.nodes}", f"--drives={self.drives}"]
        if self.region:
            words.append(f"--region={self.region}")
        if self.zone_ids:
            words.append(f"--zone-ids={','.join(self.zone_ids)}")
        if self.config:
            words.append(f"--config={self.config}")
        if self.strict:
            words.append("--strict")
        return words
