using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration.Rendering;

/// <summary>
/// One way in which the reader skips a declared topic. The topic and its folder both have the name of the case.
/// </summary>
/// <param name="Message">A part of the message of the blocked deletion, or the rule that rejects the commit.</param>
/// <param name="After">The paths and the contents of the files that replace those in <see cref="Before"/>.</param>
internal sealed record HiddenTopic(string Name, string Message, params string[] After)
{
    public const string Submodule = "SUBMODULE";

    public const string Topic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata:
          name: NAME
          namespace: hidden
        spec:
          clusterRef:
            name: orders
          partitions: 1
          replicationFactor: 1

        """;

    public const string Secret = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: login\nstringData:\n  user: ada\n";

    public const string Chart = "apiVersion: v2\nname: NAME\nversion: 1.0.0\n";

    private const string Link = "LINK ";
    private const string Oversized = "OVERSIZED";
    private const string Pointer = "version https://git-lfs.github.com/spec/v1\noid sha256:4d7a2146\nsize 180\n";
    private const string GitCrypt = "\0GITCRYPT\0\u0001\u0002";
    private const string Kustomization = "kustomization.yaml";
    private const string Component = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n";
    private const string Listed = "resources: [topic.yaml]\n";
    private const string Unlisted = "resources: []\n";
    private const string NotRendered = "no kustomization or chart renders it";

    private static readonly string Template = Edit("NAME", "{{ .Chart.Name }}");
    private static readonly string Indented = "    " + Edit("\n", "\n    ");
    private static readonly string[] InChart = ["Chart.yaml", Chart, "templates/topic.yaml", Template];

    /// <summary>The commit is accepted, and the deletion is blocked.</summary>
    public static IReadOnlyList<HiddenTopic> Blocked { get; } =
    [
        new("submodule", "submodules", "team", Submodule) { Before = ["team/topic.yaml", Topic] },
        new("submodule-elsewhere", "submodules", "vendor", Submodule),
        new("submodule-ignored", "submodules", "team", Submodule, ".sourceignore", "team"),
        new("sops", "SOPS", "topic.yaml", $"{Encrypt(Topic)}---\n{Encrypt(Secret)}"),
        new("sops-renamed", "SOPS", "topic.enc", Encrypt(Topic)),
        new("sops-ignored", "SOPS", "topic.yaml", Encrypt(Topic), ".sourceignore", "topic.yaml"),
        new("sops-binary", "SOPS", "topic.json", """{"data": "ENC[AES256_GCM,data:AA==]", "sops": {}}"""),
        new("sops-rendered", "SOPS", Kustomization, Listed, "topic.yaml", Encrypt(Topic)),
        new("sops-in-chart", "SOPS", "Chart.yaml", Chart, "topic.yaml", Encrypt(Topic)),
        new("vault", "encrypted", "topic.yaml", "$ANSIBLE_VAULT;1.1;AES256\n6231336539\n"),
        new("gpg", "encrypted", "topic.yaml.asc", "-----BEGIN PGP MESSAGE-----\n"),
        new(
            "base64",
            "encrypted",
            "topic.yaml.aes",
            Convert.ToBase64String(Encoding.UTF8.GetBytes(Topic), Base64FormattingOptions.InsertLineBreaks)
        ),
        new("archive", "binary", "topics.zip", "PK\u0003\u0004"),
        new("json-lfs", "Git LFS", "topic.json", Pointer),
        new("json-git-crypt", "binary", "topic.json", GitCrypt),
        new("json-size", "size limit", "topic.json", Oversized),
        new("link", "symbolic links", "topics.d", Link + "../../topics"),
        new("link-ignored", "symbolic links", "topic.yaml", Link + "../../topic", ".sourceignore", "topic.yaml"),
        new("sourceignore", ".sourceignore hides", "topic.yaml", Topic, ".sourceignore", "topic.yaml"),
        new("extension", "its extension", "topic.yaml.disabled", Topic),
        new("no-extension", "its extension", "topic", Topic),
        new("template", "its extension", "topic.yaml.tmpl", Template),
        new("dot-file", "a dot", ".topic.yaml", Topic),
        new("dot-folder", "a dot", ".old/topic.yaml", Topic),
        new("api-group", "API group", "topic.yaml", Edit("gitopskafka.io/v1alpha1", "kafka.strimzi.io/v1")),
        new("api-group-broken", "malformed", "topic.yaml", Edit("gitopskafka.io", "kafka.strimzi.io") + "a: ["),
        new("nested", "another document", "topic.yaml", $"objects:\n  -\n{Indented}"),
        new("string", "another document", "topic.yaml", $"data:\n  topic: |\n{Indented}"),
        new("unlisted", NotRendered, Kustomization, Unlisted, "topic.yaml", Topic),
        new("unlisted-folder", NotRendered, Kustomization, Unlisted, "team/topic.yaml", Topic),
        new("suffix", NotRendered, Kustomization, Unlisted + "nameSuffix: ix", "moved.yaml", Edit("NAME", "suff"))
        {
            Before = [Kustomization, Listed + "nameSuffix: ix", "topic.yaml", Edit("NAME", "suff")],
        },
        new(
            "generator",
            NotRendered,
            Kustomization,
            "configMapGenerator: [{name: a, files: [topic.yaml]}]",
            "topic.yaml",
            Topic
        ),
        new("component", NotRendered, Kustomization, Component + Listed, "topic.yaml", Topic),
        new("chart", NotRendered, "Chart.yaml", Chart, "topic.yaml", Topic),
        FromChart("library", "Chart.yaml", Chart + "type: library", "templates/topic.yaml", Template),
        FromChart("helmignore", [.. InChart, ".helmignore", "topic.*"]),
        FromChart("partial", "Chart.yaml", Chart, "templates/_topic.yaml", Template),
        FromChart("dot-template", "Chart.yaml", Chart, "templates/.topic.yaml", Template),
        FromChart("not-template", "Chart.yaml", Chart, "template/topic.yaml", Template),
        FromChart(
            "test-hook",
            "Chart.yaml",
            Chart,
            "templates/topic.yaml",
            Edit("spec:", "  annotations: {helm.sh/hook: test}\nspec:")
        ),
    ];

    /// <summary>The commit is rejected, so the previous one stays active.</summary>
    public static IReadOnlyList<HiddenTopic> Rejected { get; } =
    [
        new("yaml-link", "GIT-01", "topic.yaml", Link + "../../topic.yaml"),
        new("yaml-size", "GIT-02", "topic.yaml", Oversized),
        new("depth", "GIT-06", string.Concat(Enumerable.Repeat("a/", 65)) + "topic.yaml", Topic),
        new("yaml-lfs", "YAML-01", "topic.yaml", Pointer),
        new("yaml-git-crypt", "YAML-", "topic.yaml", GitCrypt),
        new("base-submodule", "GIT-2", Kustomization, "resources: [team]", "team", Submodule),
    ];

    public string[] Before { get; init; } = ["topic.yaml", Topic];

    /// <summary>Replaces the values and keeps the keys, as SOPS does.</summary>
    public static string Encrypt(string yaml) =>
        Regex.Replace(yaml, ": .+", ": ENC[AES256_GCM,data:AA==,iv:AA==,tag:AA==,type:str]")
        + "sops:\n  version: 3.13.1\n";

    /// <summary>Replaces the content of a folder in a working tree.</summary>
    public static async Task WriteAsync(string root, string name, params string[] files)
    {
        var folder = Path.Combine(root, name);
        await GitAsync(root, "rm", "-rf", "--cached", "--ignore-unmatch", name);
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
        foreach (var file in files.Chunk(2))
        {
            var path = Path.Combine(folder, file[0]);
            var content = file[1].Replace("NAME", name, StringComparison.Ordinal);
            Directory.CreateDirectory(content == Submodule ? path : Path.GetDirectoryName(path)!);
            if (content == Submodule)
                await GitAsync(
                    root,
                    "update-index",
                    "--add",
                    "--cacheinfo",
                    "160000",
                    new string('a', 40),
                    $"{name}/{file[0]}"
                );
            else if (content.StartsWith(Link, StringComparison.Ordinal))
                File.CreateSymbolicLink(path, content[Link.Length..]);
            else if (content == Oversized)
                await File.WriteAllBytesAsync(path, new byte[65 << 20]);
            else
                await File.WriteAllTextAsync(path, content);
        }
    }

    public static async Task GitAsync(string root, params string[] arguments)
    {
        string[] identity = ["-c", "user.name=Ada", "-c", "user.email=ada@example.com"];
        var isolated = new Dictionary<string, string?> { ["GIT_CONFIG_GLOBAL"] = "/dev/null" };
        (await ToolRun.RunAsync("git", [.. identity, .. arguments], default, isolated, folder: root)).EnsureSuccess();
    }

    private static HiddenTopic FromChart(string name, params string[] after) =>
        new(name, NotRendered, after) { Before = InChart };

    private static string Edit(string text, string replacement) =>
        Topic.Replace(text, replacement, StringComparison.Ordinal);
}
