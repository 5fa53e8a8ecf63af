"""A session of DVC: it pushes files of each size to a remote, loses its own copies, and pulls them. DVC uploads no streams."""

import filecmp
import os
import shutil
import subprocess
import sys
from functools import partial
from pathlib import Path

from s3fs import S3FileSystem
from samples import SAMPLES
from steps import step, unique_bucket

BUCKET = unique_bucket()
os.environ.update(DVC_NO_ANALYTICS="1", DVC_SITE_CACHE_DIR=os.path.abspath("site"), DVC_GLOBAL_CONFIG_DIR=os.getcwd())
# Without this, DVC would ask its makers for a newer version.
Path("config").write_text("[core]\ncheck_update = false\n")


def dvc(*arguments: str) -> str:
    return subprocess.run([sys.executable, "-m", "dvc", *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout


s3 = S3FileSystem(use_listings_cache=False)
s3.mkdir(BUCKET)
shutil.copytree(os.environ["SAMPLES"], "data")
dvc("init", "--no-scm")
dvc("remote", "add", "--default", "store", f"s3://{BUCKET}/remote")
dvc("remote", "modify", "store", "endpointurl", os.environ["AWS_ENDPOINT_URL"])
dvc("add", "data")
step("push", lambda: "files pushed" in dvc("push"))
step("status of the remote", lambda: "are in sync" in dvc("status", "--cloud"))
shutil.rmtree("data")
shutil.rmtree(".dvc/cache")
step("pull", lambda: "fetched" in dvc("pull"))
for file in SAMPLES:
    step(f"pulled file, {file.name} bytes", partial(filecmp.cmp, file, f"data/{file.name}", shallow=False))
s3.rm(BUCKET, recursive=True)
