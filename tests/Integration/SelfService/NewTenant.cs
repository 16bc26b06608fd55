using GitOpsKafka.Tests.Integration.Auditing;
using GitOpsKafka.Tests.Integration.ExternalClusters;

namespace GitOpsKafka.Tests.Integration.SelfService;

/// <summary>
/// An empty namespace with a grant for a real broker, which has TLS, SCRAM and ACLs. The namespaces differ from those
/// in the guide, because other tests share the platform. Not thread-safe.
/// </summary>
internal sealed class NewTenant(LivePlatform platform, string name) : IAsyncDisposable
{
    private const SecuredListener Listener = SecuredListener.ScramSha512;

    private readonly TempFolder _folder = new("new-tenant");
    private readonly ConsoleProcess _console = new(platform);
    private ExternalTeam? _owner;
    private ExternalTeam? _team;

    private string Folder => Path.Combine(platform.WorkingCopy.Folder, name);

    public async Task GrantAsync(SecuredKafka kafka)
    {
        _owner = await ExternalTeam.CreateAsync(platform, $"{name}-platform");
        _team = await ExternalTeam.CreateAsync(platform, name);
        Directory.CreateDirectory(Folder);
        await _owner.SetSecretAsync(kafka.SecretData(Listener));
        var spec =
            $"tenants: [{{namespaces: [{name}], topicPrefixes: [shop.], groupPrefixes: [shop.], "
            + "transactionalIdPrefixes: [shop.], userPrefixes: [shop-]}], "
            + "policies: [{name: teams, scope: Tenant, requiredLabels: [owner], "
            + "topics: {config: {retention.ms: {max: 30d}}}, users: {maxQuotas: {producerByteRate: 10Mi}}}]";
        await _owner.ApplyAsync(_owner.Cluster(kafka.Spec(Listener, ExternalTeam.Legacy), spec, "shared"));
        await _console.StartAsync();
        await _console.AdmitAsync(name);
        await _owner.WaitForReadyAsync("ExternalKafkaCluster/shared");
    }

    /// <summary>Runs shell commands in the team's folder, and pushes the result.</summary>
    public async Task PushAsync(string commands, params string[] resources)
    {
        var script = commands
            .Replace("-n shop ", $"-n {name} ", StringComparison.Ordinal)
            .Replace(" streaming/", $" {_owner!.Namespace}/", StringComparison.Ordinal);
        var run = await ToolRun.RunAsync(
            "sh",
            ["-ec", $"gitopskafka() {{ dotnet \"$0\" \"$@\"; }}\n{script}", Checkout.GetProgramPath("cli")],
            default,
            new Dictionary<string, string?>(StringComparer.Ordinal) { ["KUBECONFIG"] = platform.Kubeconfig },
            Folder
        );
        Assert.DoesNotContain("not checked", run.EnsureSuccess().Error, StringComparison.Ordinal);
        await platform.PushAsync(new Dictionary<string, string?>(), "Add our topics and users");
        await _team!.WaitForReadyAsync(resources);
    }

    /// <summary>Returns the JSON of a topic's page, once the console has the user.</summary>
    public async Task<JsonElement> ReadTopicPageAsync(string topic, string user) =>
        JsonElement.Parse(
            await Eventually.GetAsync(
                async () =>
                {
                    var (_, body) = await _console.GetAsync(name, $"api/v1/topics/{name}/{topic}?user={user}");
                    return body.Contains($"KafkaUser/{name}/{user}", StringComparison.Ordinal) ? body : null;
                },
                $"the console to show {user} on the page of {topic}"
            )
        );

    /// <summary>Writes the files of the Secret that the card of a page names, as a volume mount does.</summary>
    public async Task<ConnectCard> MountAsync(JsonElement page)
    {
        var card = page.GetProperty("details").GetProperty("connect");
        var secret = await _team!.FindAsync($"Secret/{card.GetProperty("secret")}");
        var mount = _folder.CreateFolder(secret!.Key.Name);
        foreach (var file in secret.At("data")!.Value.EnumerateObject())
            await File.WriteAllBytesAsync(Path.Combine(mount, file.Name), file.Value.GetBytesFromBase64());
        var password = await File.ReadAllTextAsync(Path.Combine(mount, "password"));
        Assert.DoesNotContain(password, page.GetRawText(), StringComparison.Ordinal);
        return new ConnectCard(card, mount);
    }

    public async ValueTask DisposeAsync()
    {
        await _console.DisposeAsync();
        if (Directory.Exists(Folder))
        {
            Directory.Delete(Folder, recursive: true);
            var sha = await platform.PushAsync(new Dictionary<string, string?>(), "Remove our topics and users");
            await platform.WaitForRevisionAsync(sha);
        }

        foreach (var team in new[] { _team, _owner }.OfType<ExternalTeam>())
            await team.DisposeAsync();
        _folder.Dispose();
    }
}
