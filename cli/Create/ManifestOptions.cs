using System.CommandLine;
using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Observed;

namespace GitOpsKafka.Cli.Create;

/// <summary>The flags that all <c>create</c> commands have.</summary>
internal sealed partial class ManifestOptions(Command command, CliServices services)
{
    private readonly Option<string?> _namespace = command.AddNamespace(
        "The namespace of the resource. Defaults to the only namespace that the topics and users in the directory have."
    );

    private readonly Option<string?> _cluster = command.AddText(
        "--cluster",
        "The cluster, with its namespace if that differs. Defaults to the only cluster that the namespace uses. "
            + "For an external cluster that is not found, use ExternalKafkaCluster/NAMESPACE/NAME.",
        "[NAMESPACE/]NAME"
    );

    private readonly Option<string[]> _labels = AddRepeated(
        command,
        "--label",
        "A label of the resource.",
        "KEY=VALUE"
    );

    private readonly Option<string[]> _annotations = AddRepeated(
        command,
        "--annotation",
        "An annotation of the resource.",
        "KEY=VALUE"
    );

    private readonly Option<string?> _directory = command.AddText(
        "--directory",
        "The directory with your manifests. Defaults to the current directory.",
        "DIR",
        "-C"
    );

    private readonly Option<string?> _file = command.AddText(
        "--file",
        "The file to edit or to add the manifest to. Defaults to the file that has the resource, or to a new one.",
        "FILE",
        "-f"
    );

    private readonly Option<string?> _among = command.AddText(
        "--among",
        "Validate the files in the context of all manifests in this directory. "
            + "Use it for the platform's repository, which has the cluster.",
        "DIR"
    );

    private readonly Option<bool> _offline = command.AddFlag(
        "--offline",
        "Do not query Kubernetes if no manifest has the cluster."
    );

    private readonly Option<bool> _dryRun = command.AddFlag(
        "--dry-run",
        "Print what would change, and change nothing. The output is the new content of the file."
    );

    private readonly KubernetesOptions _kubernetes = new(command, services);

    public static Option<string[]> AddRepeated(Command command, string name, string description, string helpName) =>
        command.AddOption<string[]>(name, $"{description} Can be repeated.", helpName);

    /// <param name="allowsLists">Whether an argument can have several pairs, as in <c>a=1,b=2</c>.</param>
    /// <exception cref="CommandException">An item has no key.</exception>
    public static Dictionary<string, string> ReadPairs(Option<string[]> option, bool allowsLists = true)
    {
        var pairs = new Dictionary<string, string>(StringComparer.Ordinal);
        var arguments = option.Values;
        foreach (var item in allowsLists ? arguments.SelectMany(list => PairSeparator().Split(list)) : arguments)
        {
            if (item.Split('=', 2) is not [{ Length: > 0 } key, var value])
                throw new CommandException($"{option.Name} {item}: expected KEY=VALUE");
            pairs[key] = value;
        }
        return pairs;
    }

    public CreateRequest Read() =>
        new(_directory.Value ?? ".", ReadPairs(_labels), ReadPairs(_annotations, allowsLists: false))
        {
            Namespace = _namespace.Value,
            Cluster = _cluster.Value,
            File = _file.Value,
            Among = _among.Value,
            Kubernetes = _offline.Value ? null : _kubernetes.Read(),
            IsDryRun = _dryRun.Value,
        };

    /// <summary>Matches a comma that a key follows, so that <c>cleanup.policy=compact,delete</c> stays whole.</summary>
    [GeneratedRegex(@", ?(?=[\w./-]+=)", RegexOptions.ExplicitCapture)]
    private static partial Regex PairSeparator();
}

/// <summary>The arguments that all <c>create</c> commands have. Null selects the default. Immutable.</summary>
internal sealed record CreateRequest(
    string Directory,
    IReadOnlyDictionary<string, string> Labels,
    IReadOnlyDictionary<string, string> Annotations
)
{
    public string? Namespace { get; init; }

    public string? Cluster { get; init; }

    public string? File { get; init; }

    public string? Among { get; init; }

    /// <summary>Null if Kubernetes must not be queried.</summary>
    public KubernetesTarget? Kubernetes { get; init; }

    public bool IsDryRun { get; init; }
}
