using System.Diagnostics;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// The locations of the external programs and Kafka distributions that the tests use. Any of them may be missing. Its
/// path is then null, and the matching skip reason explains how to provide it. Immutable.
/// </summary>
public sealed class TestDependencies
{
    private const string KafkaPrefix = "KAFKA_HOME_";
    private const string DiscoveredVariable = "GITOPSKAFKA_PARTS_FOUND";
    private static readonly Lazy<TestDependencies> Discovered = new(Discover);

    private readonly Dictionary<string, string> paths;

    /// <summary>Creates an instance from the NAME=PATH pairs that <c>tests/cluster/parts</c> prints.</summary>
    public TestDependencies(IEnumerable<KeyValuePair<string, string>> pairs)
    {
        paths = new Dictionary<string, string>(pairs, StringComparer.Ordinal);
        KafkaDistributions = [.. FindKafka().OrderBy(kafka => kafka.Version)];
    }

    /// <summary>
    /// The dependencies on this machine. They come from the environment if it contains the output of
    /// <c>tests/cluster/parts</c>, which test.sh and bench.sh export. Otherwise that script runs, but it installs
    /// nothing.
    /// </summary>
    public static TestDependencies Current => Discovered.Value;

    /// <summary>The folder with the Kubernetes binaries.</summary>
    public string? KubeBin => GetExistingPath("KUBE_BIN");

    /// <summary>The writable folder that keeps unpacked and generated files between test runs.</summary>
    public string? CacheFolder => GetExistingPath("GITOPSKAFKA_PARTS");

    /// <summary>The path of etcd.</summary>
    public string? Etcd => GetExistingPath("ETCD");

    /// <summary>The path of kube-apiserver.</summary>
    public string? KubeApiServer => GetExistingPath("KUBE_APISERVER");

    /// <summary>The path of kube-controller-manager, which KUBEBUILDER_ASSETS does not include.</summary>
    public string? KubeControllerManager => GetExistingPath("KUBE_CONTROLLER_MANAGER");

    /// <summary>The path of kubectl.</summary>
    public string? Kubectl => GetExistingPath("KUBECTL");

    /// <summary>The path of java, version 17 or later.</summary>
    public string? Java => GetExistingPath("JAVA");

    /// <summary>The Java agent of the Prometheus JMX exporter, which Kafka does not include.</summary>
    public string? JmxExporterJar => GetExistingPath("JMX_EXPORTER_JAR");

    /// <summary>The path of kcat, a Kafka client that is not written in .NET.</summary>
    public string? Kcat => GetExistingPath("KCAT");

    /// <summary>The path of a Python interpreter that has Karapace, a schema registry and REST proxy.</summary>
    public string? PythonWithKarapace => GetExistingPath("PYTHON_WITH_KARAPACE");

    /// <summary>The path of <c>quarkus-run.jar</c> in a distribution of Apicurio Registry 3.</summary>
    public string? ApicurioJar => GetExistingPath("APICURIO_JAR");

    /// <summary>The path of java, version 21 or later.</summary>
    public string? ApicurioJava => GetExistingPath("APICURIO_JAVA");

    /// <summary>Why Apicurio Registry cannot run, or null if it can.</summary>
    public string? ApicurioSkipReason =>
        DescribeMissing("Apicurio Registry", "APICURIO_JAR and APICURIO_JAVA", ApicurioJar, ApicurioJava);

    /// <summary>The path of git.</summary>
    public string? Git => GetExistingPath("GIT");

    /// <summary>The path of kustomize.</summary>
    public string? Kustomize => GetExistingPath("KUSTOMIZE");

    /// <summary>The path of helm.</summary>
    public string? Helm => GetExistingPath("HELM");

    /// <summary>The folders of <see cref="Kustomize"/> and <see cref="Helm"/>, in the format of PATH.</summary>
    public string RenderToolPath => $"{Path.GetDirectoryName(Kustomize)}:{Path.GetDirectoryName(Helm)}";

    /// <summary>Why Kustomize or Helm cannot run, or null if both can.</summary>
    public string? RenderToolsSkipReason => DescribeMissing("Kustomize or Helm", "KUSTOMIZE and HELM", Kustomize, Helm);

    /// <summary>The path of actionlint, which checks GitHub Actions workflows.</summary>
    public string? Actionlint => GetExistingPath("ACTIONLINT");

    /// <summary>The path of shellcheck.</summary>
    public string? ShellCheck => GetExistingPath("SHELLCHECK");

    /// <summary>Why actionlint or ShellCheck cannot run, or null if both can.</summary>
    public string? LintersSkipReason =>
        DescribeMissing("actionlint or ShellCheck", "ACTIONLINT and SHELLCHECK", Actionlint, ShellCheck);

    /// <summary>The path of biome, which lints scripts and stylesheets.</summary>
    public string? Biome => GetExistingPath("BIOME");

    /// <summary>The path of the script that starts the TypeScript compiler.</summary>
    public string? Tsc => GetExistingPath("TSC");

    /// <summary>Why Biome or TypeScript cannot run, or null if both can.</summary>
    public string? WebLintersSkipReason => DescribeMissing("Biome or TypeScript", "BIOME and TSC", Biome, Tsc);

    /// <summary>The path of Chromium, or of another browser that is based on it.</summary>
    public string? Chromium => GetExistingPath("CHROMIUM");

    /// <summary>Why no browser can start, or null if one can.</summary>
    public string? ChromiumSkipReason => DescribeMissing("Chromium", "CHROMIUM", Chromium);

    /// <summary>The path of gitea.</summary>
    public string? Gitea => GetExistingPath("GITEA");

    /// <summary>Why <see cref="GiteaServer"/> cannot start, or null if it can.</summary>
    public string? GiteaSkipReason => GitSkipReason ?? DescribeMissing("Gitea", "GITEA", Gitea);

    /// <summary>The path of weed, the program of SeaweedFS.</summary>
    public string? Weed => GetExistingPath("WEED");

    /// <summary>Why <see cref="SeaweedServer"/> cannot start, or null if it can.</summary>
    public string? SeaweedSkipReason => DescribeMissing("SeaweedFS", "WEED", Weed);

    /// <summary>The path of prometheus.</summary>
    public string? Prometheus => GetExistingPath("PROMETHEUS");

    /// <summary>The path of promtool, which tests alerting rules.</summary>
    public string? Promtool => GetExistingPath("PROMTOOL");

    /// <summary>Why <see cref="PrometheusServer"/> or promtool cannot run, or null if both can.</summary>
    public string? PrometheusSkipReason =>
        DescribeMissing("Prometheus", "PROMETHEUS and PROMTOOL", Prometheus, Promtool);

    /// <summary>The path of git-http-backend.</summary>
    public string? GitHttpBackend => GetExistingPath("GIT_HTTP_BACKEND");

    /// <summary>The path of nginx.</summary>
    public string? Nginx => GetExistingPath("NGINX");

    /// <summary>The path of fcgiwrap.</summary>
    public string? FcgiWrap => GetExistingPath("FCGIWRAP");

    /// <summary>The path of sshd.</summary>
    public string? Sshd => GetExistingPath("SSHD");

    /// <summary>The available Kafka versions, oldest first and without duplicates. May be empty.</summary>
    public IReadOnlyList<KafkaDistribution> KafkaDistributions { get; }

    /// <summary>Why <see cref="ControlPlane"/> cannot start, or null if it can.</summary>
    public string? ControlPlaneSkipReason =>
        DescribeMissing(
            "a Kubernetes control plane",
            "KUBE_BIN, ETCD and KUBECTL, or KUBEBUILDER_ASSETS,",
            Etcd,
            KubeApiServer,
            Kubectl
        );

    /// <summary>
    /// Why <see cref="ControlPlane"/> runs without controllers, or null if it has them. Without controllers,
    /// StatefulSets, garbage collection and namespace deletion do not work.
    /// </summary>
    public string? ControllersSkipReason =>
        ControlPlaneSkipReason
        ?? DescribeMissing("kube-controller-manager", "KUBE_BIN to a folder that has it", KubeControllerManager);

    /// <summary>Why <see cref="KafkaBroker"/> cannot start, or null if it can.</summary>
    public string? KafkaSkipReason =>
        DescribeMissing("java 17", "JAVA_HOME", Java)
        ?? (KafkaDistributions.Count == 0 ? DescribeMissing("Apache Kafka", "KAFKA_HOME", [null]) : null);

    /// <summary>Why <see cref="GitServer"/> cannot start, or null if it can.</summary>
    public string? GitSkipReason => DescribeMissing("git", "PATH", Git);

    /// <summary>Why <see cref="GitServer"/> cannot serve HTTPS, or null if it can.</summary>
    public string? GitHttpsSkipReason =>
        GitSkipReason ?? DescribeMissing("nginx with fcgiwrap", "PATH", GitHttpBackend, Nginx, FcgiWrap);

    /// <summary>Why <see cref="SshServer"/> cannot start, or null if it can.</summary>
    public string? SshSkipReason => DescribeMissing("the OpenSSH server", "PATH", Sshd);

    /// <summary>Why the JMX exporter is unavailable, or null if it is available.</summary>
    public string? JmxExporterSkipReason => DescribeMissing("the JMX exporter", "JMX_EXPORTER_JAR", JmxExporterJar);

    /// <summary>Why kcat is unavailable, or null if it is available.</summary>
    public string? KcatSkipReason => DescribeMissing("kcat", "KCAT", Kcat);

    /// <summary>Why a schema registry cannot run next to a <see cref="KafkaBroker"/>, or null if it can.</summary>
    public string? RegistrySkipReason =>
        KafkaSkipReason
        ?? DescribeMissing("Karapace", "PYTHON_WITH_KARAPACE to a Python that has it", PythonWithKarapace);

    /// <summary>
    /// Returns why a Kafka version is unavailable, or null if it is available. "4.2" selects the newest 4.2.x.
    /// </summary>
    public string? KafkaVersionSkipReason(string version) =>
        KafkaSkipReason
        ?? (FindKafka(version) is null ? DescribeMissing($"Apache Kafka {version}", "KAFKA_HOMES", [null]) : null);

    /// <summary>
    /// Returns the newest Kafka whose version equals <paramref name="version"/> or starts with it, as for "4.2". Null
    /// selects the newest of all.
    /// </summary>
    /// <exception cref="InvalidOperationException">No such version is available.</exception>
    public KafkaDistribution Kafka(string? version = null) =>
        FindKafka(version)
        ?? throw new InvalidOperationException(version is null ? KafkaSkipReason : KafkaVersionSkipReason(version));

    /// <summary>Returns the path of a required dependency.</summary>
    /// <exception cref="InvalidOperationException">
    /// The path is null. The message is <paramref name="reason"/>.
    /// </exception>
    internal static string Require(string? path, string? reason) => path ?? throw new InvalidOperationException(reason);

    private static TestDependencies Discover()
    {
        var environment = Environment
            .GetEnvironmentVariables()
            .Cast<System.Collections.DictionaryEntry>()
            .ToDictionary(pair => (string)pair.Key, pair => (string?)pair.Value ?? "", StringComparer.Ordinal);
        return new TestDependencies(environment.ContainsKey(DiscoveredVariable) ? environment : RunScript());
    }

    private static IEnumerable<KeyValuePair<string, string>> RunScript()
    {
        var info = new ProcessStartInfo(GetScriptPath("parts"), ["--offline"])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
        };
        using var process = ChildProcessStarter.Start(info);
        var lines = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return lines
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split('=', 2))
            .Where(pair => pair.Length == 2)
            .Select(pair => KeyValuePair.Create(pair[0], pair[1]));
    }

    /// <summary>Returns the path of a script in tests/cluster.</summary>
    internal static string GetScriptPath(string name)
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
        {
            var script = Path.Combine(folder.FullName, "tests", "cluster", name);
            if (File.Exists(script))
            {
                return script;
            }
        }

        throw new InvalidOperationException(
            $"tests/cluster/{name} was not found in any parent of {AppContext.BaseDirectory}. "
                + "Run the tests from a checkout, or export the variables that the script prints."
        );
    }

    private static string? DescribeMissing(
        string dependency,
        string variables,
        params ReadOnlySpan<string?> requiredPaths
    ) =>
        requiredPaths.Contains(null)
            ? $"{dependency} is not available; run tests/cluster/parts, set {variables} or see CONTRIBUTING.md"
            : null;

    private KafkaDistribution? FindKafka(string? version) =>
        KafkaDistributions.LastOrDefault(kafka =>
            version is null || $"{kafka.Version}.".StartsWith(version + ".", StringComparison.Ordinal)
        );

    private IEnumerable<KafkaDistribution> FindKafka()
    {
        foreach (var (name, home) in paths)
        {
            if (
                name.StartsWith(KafkaPrefix, StringComparison.Ordinal)
                && Version.TryParse(name[KafkaPrefix.Length..].Replace('_', '.'), out var version)
                && GetExistingPath(name) is not null
                && Java is not null
            )
            {
                yield return new KafkaDistribution(version, home, Java);
            }
        }
    }

    private string? GetExistingPath(string name) =>
        paths.TryGetValue(name, out var path) && Path.Exists(path) ? path : null;
}
