using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>Reports each request that the roles in <c>manifests/install</c> do not allow, and passes it on.</summary>
internal sealed class AuthorizedKubernetes(IKubernetesApi api, string process, HistoryRecorder recorder)
    : DelegatingKubernetesApi(api)
{
    private static readonly Dictionary<string, HashSet<(string Verb, string Group, string Resource)>> Grants = new()
    {
        ["worker"] = ReadGrants("worker"),
        ["reconciler"] = ReadGrants("reconciler", "repository"),
    };

    private readonly HashSet<(string, string, string)>? _grants = Grants.GetValueOrDefault(process);
    private readonly HashSet<string> _reported = [];

    public override Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    )
    {
        Check("list", type);
        return base.ListAsync(type, @namespace, labelSelector, cancellationToken);
    }

    public override Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        Check("get", key.Type);
        return base.GetAsync(key, cancellationToken);
    }

    public override Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        if (options.IsResize)
            Check("patch", desired.Key.Type, "/resize");
        return base.ApplyAsync(desired, options, cancellationToken);
    }

    public override Task CreateAsync(KubeObject desired, CancellationToken cancellationToken)
    {
        Check("create", desired.Key.Type);
        return base.CreateAsync(desired, cancellationToken);
    }

    protected override Task<T> WriteAsync<T>(string operation, ObjectKey key, Func<Task<T>> write)
    {
        Check(
            operation is "delete" or "delete-alone" ? "delete" : "patch",
            key.Type,
            operation == "status" ? "/status" : ""
        );
        return write();
    }

    private static HashSet<(string, string, string)> ReadGrants(params string[] files) =>
        [
            .. from file in files
            from document in File.ReadAllText(Path.Join(Checkout.Root, "manifests", "install", $"{file}.yaml"))
                .Split("\n---\n")
            where document.Contains("\nrules:")
            from rule in YamlFiles.Parse(document)["rules"]!.AsArray()
            from verb in rule!["verbs"].Strings()
            from apiGroup in rule["apiGroups"].Strings()
            from resource in rule["resources"].Strings()
            select (verb, apiGroup, resource),
        ];

    private void Check(string verb, ResourceType type, string subresource = "")
    {
        if (_grants is null || _grants.Contains((verb, type.Group, type.Plural + subresource)))
            return;

        var violation = $"the role of the {process} may not {verb} {type}{subresource}";
        if (_reported.Add(violation))
            recorder.RecordViolation(violation);
    }
}
