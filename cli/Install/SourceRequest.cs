using System.Text.RegularExpressions;
using GitOpsKafka.Clients.Git;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Cli.Install;

/// <summary>
/// The repository that the user passed. An optional value that is null keeps its installed value, and an empty string
/// removes it. Immutable.
/// </summary>
/// <param name="Key">The key of the GitSource.</param>
/// <param name="Credentials">The entries of the Secret with the credentials; empty if none were passed.</param>
/// <param name="Ca">The entries of the Secret with the CA certificates; empty if none were passed.</param>
internal sealed partial record SourceRequest(
    ObjectKey Key,
    string Url,
    IReadOnlyDictionary<string, byte[]> Credentials,
    IReadOnlyDictionary<string, byte[]> Ca
)
{
    public const string CaKey = "ca.crt";

    public const string TokenKey = "token";

    /// <summary>Whether the user passed the name in <see cref="Key"/>, which is otherwise the default.</summary>
    public bool IsNamed { get; init; }

    public string? Username { get; init; }

    public string? Branch { get; init; }

    public string? Tag { get; init; }

    public string? Semver { get; init; }

    public string? Commit { get; init; }

    public string? Path { get; init; }

    public string? DefaultNamespace { get; init; }

    public ObjectKey CredentialsKey => new(ResourceType.Secrets, Key.Namespace, CredentialsName);

    private string CredentialsName => $"{InstallSecrets.SourcePrefix}{Key.Name}-auth-{ServerHash}";

    private string CaName => $"{InstallSecrets.SourcePrefix}{Key.Name}-ca-{ServerHash}";

    /// <summary>
    /// Gives each server its own Secrets. Otherwise, while the URL changes, the reconciler could send the credentials
    /// of one server to the other.
    /// </summary>
    private string ServerHash => TextHash.Of(ServerOf(Url))[..8];

    /// <param name="storedCredentials">The Secret at <see cref="CredentialsKey"/>, or null if there is none.</param>
    public IEnumerable<KubeObject> RenderSecrets(KubeObject? storedCredentials)
    {
        var entries = new Dictionary<string, byte[]>(Credentials, StringComparer.Ordinal);
        var username = Username ?? SecretText.Read(storedCredentials, "username");
        if (entries.ContainsKey(TokenKey) && !string.IsNullOrEmpty(username))
            entries["username"] = Encoding.UTF8.GetBytes(username);
        if (entries.Count > 0)
            yield return InstallSecrets.Create(Key.Namespace, CredentialsName, entries);
        if (Ca.Count > 0)
            yield return InstallSecrets.Create(Key.Namespace, CaName, Ca);
    }

    /// <summary>Renders and validates the GitSource.</summary>
    /// <param name="live">The existing GitSource, or null if there is none.</param>
    /// <exception cref="CommandException">The GitSource violates a rule.</exception>
    public KubeObject RenderSource(KubeObject? live)
    {
        var spec = new JsonObject { ["url"] = Url };
        SetRevision(spec, live);
        SetText(spec, "path", Path, live);
        SetText(spec, "defaultNamespace", DefaultNamespace, live);
        // Stored credentials must never be sent to another server.
        if (live is not null && ServerOf(live.At("spec", "url").ToString()!) == ServerOf(Url))
        {
            Keep(spec, "credentials", live);
            Keep(spec, "trustedCertificates", live);
        }

        if (Credentials.Count > 0)
            spec["credentials"] = new JsonObject { ["name"] = CredentialsName };
        if (Ca.Count > 0)
        {
            var reference = new JsonObject { ["name"] = CaName, ["key"] = CaKey };
            spec["trustedCertificates"] = new JsonObject { ["secretKeyRef"] = reference };
        }

        if (GitUrl.Parse(Url).IsSsh && !spec.ContainsKey("credentials"))
            throw new CommandException("an SSH URL requires a key; pass --ssh-key-file and --known-hosts-file");
        var source = InstallLabels.CreateObject(Key, "spec", spec);
        Validate(source);
        return source;
    }

    /// <summary>Sets what the source tracks. A flag removes the installed fields that would override it.</summary>
    private void SetRevision(JsonObject spec, KubeObject? live)
    {
        (string, string?)[] byPrecedence = [("branch", Branch), ("tag", Tag), ("semver", Semver), ("commit", Commit)];
        var installed = live;
        foreach (var (name, requested) in byPrecedence)
        {
            SetText(spec, name, requested, installed);
            if (!string.IsNullOrEmpty(requested))
                installed = null;
        }
    }

    private static void SetText(JsonObject spec, string field, string? requested, KubeObject? live)
    {
        var value = requested ?? live?.At("spec", field)?.GetString();
        if (!string.IsNullOrEmpty(value))
            spec[field] = value;
    }

    private static void Keep(JsonObject spec, string field, KubeObject live)
    {
        if (live.At("spec", field) is { } value)
            spec[field] = JsonObject.Create(value);
    }

    private static string ServerOf(string url) => ServerPattern().Match(url).Value;

    /// <summary>Applies the rules now, because the webhook would report an error only after the installation.</summary>
    private static void Validate(KubeObject source)
    {
        var content = Encoding.UTF8.GetBytes(source.Json.GetRawText());
        var file = ManifestParser.Parse("source.json", content, ManifestLimits.Default);
        var errors = file.Errors.Select(error => $"{error.Path}: {error.Message} [{error.RuleId}]").ToList();
        foreach (var resource in file.Resources)
        {
            var input = new RuleInput(null, resource.Value, new RelatedResourceSet([], isComplete: false));
            errors.AddRange(RuleSet.Validate(input).Denials.Select(denial => denial.ToString()));
        }

        if (errors.Count > 0)
            throw new CommandException($"the flags describe an invalid GitSource: {string.Join("; ", errors)}");
    }

    /// <summary>Matches the scheme, user, host and port of every form of URL.</summary>
    [GeneratedRegex(@"^([a-z]+://[^/]+|\[[^\]]+\]|[^:]+)", RegexOptions.ExplicitCapture)]
    private static partial Regex ServerPattern();
}
