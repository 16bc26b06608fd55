using System.ComponentModel;
using System.Diagnostics;
using k8s.Exceptions;

namespace GitOpsKafka.Clients.Kubernetes.Access;

/// <summary>
/// Runs a credential plugin. Its standard error goes to the user, because it can contain login instructions. Its
/// standard output never appears in a message. KubernetesClient would split arguments at spaces, ignore the exit code,
/// and never renew a certificate. Thread-safe.
/// See https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins.
/// </summary>
internal sealed class ExecPlugin(KubeconfigFile.ExecSection exec, ApiServerTarget target, TimeProvider time)
{
    private const string ClusterExtension = "client.authentication.k8s.io/exec";

    // Long enough for a login in a browser.
    private static readonly TimeSpan RunTimeout = TimeSpan.FromMinutes(5);

    /// <exception cref="KubeConfigException">The plugin cannot be started, fails or returns no credential.</exception>
    public async Task<ClientCredential> RunAsync(CancellationToken cancellationToken)
    {
        if (string.IsNullOrEmpty(exec.Command) || string.IsNullOrEmpty(exec.ApiVersion))
            throw new KubeConfigException("the exec plugin of the user needs a command and an apiVersion");
        var isInteractive = exec.InteractiveMode != "Never" && !Console.IsInputRedirected;
        if (exec.InteractiveMode == "Always" && !isInteractive)
            throw Failure("has interactiveMode Always, but standard input is not a terminal");
        using var process = Start(exec.Command, isInteractive);
        using var deadline = new CancellationTokenSource(RunTimeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            var output = await process.StandardOutput.ReadToEndAsync(either.Token);
            await process.WaitForExitAsync(either.Token);
            return process.ExitCode == 0 ? Parse(output) : throw Failure($"failed with exit code {process.ExitCode}");
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            cancellationToken.ThrowIfCancellationRequested();
            throw Failure($"did not finish within {RunTimeout.TotalMinutes} minutes");
        }
    }

    private Process Start(string command, bool isInteractive)
    {
        var start = new ProcessStartInfo(Locate(command), (exec.Arguments ?? []).Select(argument => argument ?? ""))
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardInput = !isInteractive,
        };
        foreach (var variable in exec.EnvironmentVariables ?? [])
        {
            if (variable?.GetValueOrDefault("name") is { Length: > 0 } name)
                start.Environment[name] = variable.GetValueOrDefault("value") ?? "";
        }

        start.Environment["KUBERNETES_EXEC_INFO"] = ExecInfo(isInteractive).ToJsonString();
        try
        {
            var process = Process.Start(start)!;
            // The plugin must not consume manifests that are piped to the CLI.
            if (!isInteractive)
                process.StandardInput.Close();
            return process;
        }
        catch (Win32Exception failure)
        {
            throw NotStarted(new Win32Exception(failure.NativeErrorCode).Message);
        }
    }

    /// <summary>
    /// Searches only PATH. .NET would prefer the working directory, which can be a cloned repository.
    /// </summary>
    private string Locate(string command)
    {
        if (Path.IsPathRooted(command))
            return command;
        string[] suffixes = OperatingSystem.IsWindows() ? [".exe", ".cmd", ".bat", ""] : [""];
        return (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Where(Path.IsPathRooted)
            .SelectMany(directory => suffixes.Select(suffix => Path.Combine(directory, command + suffix)))
            .FirstOrDefault(IsExecutable)
            ?? throw NotStarted("it is not in PATH");
    }

    private static bool IsExecutable(string path)
    {
        const UnixFileMode Execute = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;
        return File.Exists(path)
            && (OperatingSystem.IsWindows() || (File.GetUnixFileMode(path) & Execute) != UnixFileMode.None);
    }

    private JsonObject ExecInfo(bool isInteractive)
    {
        var spec = new JsonObject { ["interactive"] = isInteractive };
        if (exec.ProvideClusterInfo)
            spec["cluster"] = ClusterInfo();
        return new JsonObject
        {
            ["kind"] = "ExecCredential",
            ["apiVersion"] = exec.ApiVersion,
            ["spec"] = spec,
        };
    }

    private JsonObject ClusterInfo()
    {
        var cluster = target.Cluster;
        var info = new JsonObject { ["server"] = cluster.Server };
        if (!string.IsNullOrEmpty(cluster.TlsServerName))
            info["tls-server-name"] = cluster.TlsServerName;
        if (cluster.SkipTlsVerify)
            info["insecure-skip-tls-verify"] = true;
        if (target.CaPem is { } pem)
            info["certificate-authority-data"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(pem));
        if (!string.IsNullOrEmpty(cluster.ProxyUrl))
            info["proxy-url"] = cluster.ProxyUrl;
        if (cluster.DisableCompression)
            info["disable-compression"] = true;
        info["config"] = JsonSerializer.SerializeToNode(
            (object?)cluster.Extensions?.FirstOrDefault(entry => entry?.Name == ClusterExtension)?.Extension
        );
        return info;
    }

    private ClientCredential Parse(string output)
    {
        try
        {
            var root = JsonNode.Parse(output);
            if ((string?)root?["apiVersion"] != exec.ApiVersion)
                throw Failure($"did not return an ExecCredential of apiVersion {exec.ApiVersion}");
            string? Status(string name) => (string?)root?["status"]?[name] is { Length: > 0 } text ? text : null;

            var credential = new ClientCredential(
                ClientCredential.Bearer(Status("token")),
                Status("clientCertificateData"),
                Status("clientKeyData")
            );
            if ((credential.CertificatePem is null) != (credential.KeyPem is null))
                throw Failure("returned a client certificate or a key, but not both");
            if (credential is { Authorization: null, CertificatePem: null })
                throw Failure("returned neither a token nor a client certificate");
            return Status("expirationTimestamp") is { } expiry
                ? credential with
                {
                    Expiry = DateTimeOffset.Parse(expiry, CultureInfo.InvariantCulture),
                }
                : credential;
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException or FormatException)
        {
            throw Failure("did not print a valid ExecCredential as JSON");
        }
    }

    private KubeConfigException NotStarted(string reason) =>
        Failure($"cannot be started: {reason}. {exec.InstallHint?.ReplaceLineEndings(" ")}".Trim());

    private KubeConfigException Failure(string problem) => new($"the credential plugin {exec.Command} {problem}");
}
