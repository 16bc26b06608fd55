namespace GitOpsKafka.Core.Kinds.Karapace.Rendering;

/// <summary>
/// The Python script that starts Karapace, using the interpreter in its image. It converts the
/// <see cref="KarapaceFiles"/> that Karapace needs in another format or as variables. Karapace reads them only once, so
/// the container exits and restarts when a file changes, for example after a certificate renewal. The pods restart one
/// minute apart.
/// </summary>
internal static class KarapaceStartScript
{
    /// <summary>The script. Its argument is the Python module to run.</summary>
    public const string Text = Prepare + Serve;

    /// <summary>The script for a user with graceful rotation, whose name comes from the Secret.</summary>
    public const string TextWithUserName =
        Prepare + "os.environ[\"KARAPACE_SASL_PLAIN_USERNAME\"] = read(\"username\")\n" + Serve;

    private const string Prepare = """
        import base64, hashlib, json, os, secrets, signal, subprocess, sys

        FILES, WORK = "/etc/kafka-certs/", "/run/kafka/"


        def read(name):
            try:
                with open(FILES + name, encoding="utf-8") as file:
                    return file.read()
            except FileNotFoundError:
                return ""


        def write(name, text):
            with open(WORK + name, "w", encoding="utf-8") as file:
                file.write(text)
            return WORK + name


        def accounts(lines):
            users, permissions = [], []
            for name, _, rest in (line.partition(":") for line in lines if ":" in line):
                name, (password, *roles) = name.strip(), [part.strip() for part in rest.split(",")]
                salt = secrets.token_hex(16)
                hashed = base64.b64encode(hashlib.pbkdf2_hmac("sha512", password.encode(), salt.encode(), 5000)).decode()
                users.append({"username": name, "algorithm": "sha512", "salt": salt, "password_hash": hashed})
                permissions.append({"username": name, "operation": "Read", "resource": ".*"})
                if "admin" in roles or "write" in roles:
                    permissions.append({"username": name, "operation": "Write", "resource": ".*" if "admin" in roles else "Subject:.*"})
            return {"users": users, "permissions": permissions}


        def version():  # the kubelet swaps this link when any file changes
            return os.readlink(FILES + "..data") if os.path.lexists(FILES + "..data") else ""


        known = version()
        if read("password"):
            os.environ["KARAPACE_SASL_PLAIN_PASSWORD"] = read("password")
        if read("users"):
            os.environ["KARAPACE_REGISTRY_AUTHFILE"] = write("users.json", json.dumps(accounts(read("users").splitlines())))
        if read("clients-ca.crt") or read("server-ca.crt"):
            os.environ["KARAPACE_SERVER_TLS_CAFILE"] = write("trusted.pem", read("clients-ca.crt") + "\n" + read("server-ca.crt"))
        if read("registry-ca.crt"):
            os.environ["KARAPACE_REGISTRY_CA"] = FILES + "registry-ca.crt"

        """;

    private const string Serve = """
        server = subprocess.Popen([sys.executable, "-m", sys.argv[1]])
        signal.signal(signal.SIGTERM, lambda *_: server.terminate())
        patience = 30
        while True:
            try:
                sys.exit(server.wait(patience))
            except subprocess.TimeoutExpired:
                if patience != 30:
                    server.terminate()
                elif version() != known:
                    patience = 31 + 60 * int(os.environ["POD_NAME"].rpartition("-")[2])

        """;
}
