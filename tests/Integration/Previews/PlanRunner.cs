using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Tests.Integration.Previews;

/// <summary>
/// Runs <c>plan --with-kafka</c> in process with the real clients. Only the Kubernetes API is a fake, so no worker
/// writes to the servers. Not thread-safe.
/// </summary>
internal sealed class PlanRunner(ITestOutputHelper output) : KubernetesApiStub
{
    private readonly Dictionary<ObjectKey, KubeObject> _live = [];

    public CliServices Services { get; set; } = LiveServices.Create();

    public static object Manifest(string kind, string name, object spec) =>
        new
        {
            apiVersion = "gitopskafka.io/v1alpha1",
            kind,
            metadata = new { name, @namespace = "shop" },
            spec,
        };

    /// <summary>Adds or replaces a live resource.</summary>
    public void Has(object manifest, string source = "servers", object? status = null)
    {
        var json = JsonSerializer.SerializeToNode(manifest)!;
        json["metadata"]!["uid"] = Guid.NewGuid().ToString();
        json["metadata"]!["generation"] = 1;
        json["metadata"]!["labels"] = JsonSerializer.SerializeToNode(
            new Dictionary<string, string> { [MetadataKeys.Source] = source }
        );
        if (status is not null)
            json["status"] = JsonSerializer.SerializeToNode(status);
        var live = KubeObject.Of(ResourceKinds.Get((string)json["kind"]!).Type, json);
        _live[live.Key] = live;
    }

    /// <summary>Plans the manifests as the source <c>platform</c>, with <c>--fail-on denied</c>.</summary>
    public async Task<PlanResult> RunAsync(IEnumerable<object> manifests, params string[] options)
    {
        var input = string.Join("\n---\n", manifests.Select(manifest => JsonSerializer.Serialize(manifest)));
        using var data = new StringWriter();
        using var messages = new StringWriter();
        var code = await CommandRunner.InvokeAsync(
            ["plan", "-", "--source=platform", "--with-kafka", "--fail-on=denied", "--output=json", .. options],
            Services with
            {
                Console = new CliConsole(data, messages),
                OpenInput = () => new MemoryStream(Encoding.UTF8.GetBytes($"---\n{input}")),
                Kubernetes = _ => new KubernetesAccess(this, () => "shop"),
                Forwarder = (_, _) => null,
            },
            default
        );
        output.WriteLine($"{input}\n{messages}");
        Assert.True(code is 1 or 3, $"exit code {code}: {messages}");
        var plan = JsonElement.Parse(data.ToString());
        Assert.Empty(plan.GetProperty("unknown").EnumerateArray());
        Assert.Empty(plan.GetProperty("denials").EnumerateArray());
        var result = new PlanResult(Join("rejections"), Join("unchecked"), $"{data}{messages}");
        Assert.Equal(result.Rejections.Length > 0, code == 3);
        return result;

        string Join(string list) => string.Join('\n', plan.GetProperty(list).EnumerateArray());
    }

    public override Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    ) => Task.FromResult(new ObjectList([.. _live.Values.Where(live => live.Key.Type == type)], "1"));

    public override Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
        Task.FromResult(_live.GetValueOrDefault(key));
}

/// <param name="Text">Everything that the command printed.</param>
internal sealed record PlanResult(string Rejections, string Unchecked, string Text)
{
    /// <summary>Null if the plan does not know.</summary>
    public bool? IsAccepted
    {
        get
        {
            if (Rejections.Length > 0)
                return false;
            return Unchecked.Length > 0 ? null : true;
        }
    }
}
