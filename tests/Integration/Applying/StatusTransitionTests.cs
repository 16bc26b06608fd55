using System.Net;
using System.Net.Http.Json;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Worker.Runner.Applying;
using GitOpsKafka.Worker.Runner.Reporting;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Integration.Applying;

/// <summary>
/// Writes each optional field of a status full, reduced, full and reduced again. Each result must equal what the API
/// server stores if the whole status is replaced. The resources are created by a worker and by client-side apply.
/// </summary>
[Collection(BareApiServer.Collection)]
public sealed class StatusTransitionTests(BareApiServer server, ITestOutputHelper output)
{
    private static IEnumerable<ResourceKind> Kinds =>
        ResourceKinds.All.Where(kind => Campaign.IsSoak || kind.Name is "GitSource" or "KafkaConnector");

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Every_optional_field_can_be_emptied_omitted_and_restored()
    {
        var (plane, api) = await server.GetAsync();
        var transitions = Kinds
            .SelectMany(TransitionsOf)
            .Where(transition => Campaign.IsSoak || transition is { IsContainer: true, HasSiblings: false })
            .ToList();

        List<string> failures =
        [
            .. await FindFailuresAsync(plane, api, transitions, "worker", isClientSide: false),
            .. await FindFailuresAsync(plane, api, transitions, "kubectl", isClientSide: true),
        ];

        output.WriteLine($"{transitions.Count} transitions");
        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    /// <summary>The patch that empties a map of the status owns its fields, so an apply alone keeps them.</summary>
    [SkippableFact]
    public async Task Condition_that_a_patch_owns_is_removed()
    {
        var (plane, api) = await server.GetAsync();
        var live = await CreateAsync(plane, api, ResourceKinds.Get("GitSource"), "stuck");
        var options = new ApplyOptions(MetadataKeys.StatusManager);
        var patch = ApiBodies.ForStatusReplacement(StatusWith("Ready", "Stalled"), live.ResourceVersion);
        await api.PatchStatusAsync(live.Key, patch, options, default);
        var desired = live.ToApplyPatch("status", StatusWith("Ready"));
        Assert.Equal(
            "Ready Stalled",
            TypesOf(await new PlainApplyKubernetes(api).ApplyStatusAsync(desired, options, default))
        );

        // Without the last known state, only the response shows that a condition has remained.
        Assert.Equal("Ready", TypesOf(await api.ApplyStatusAsync(desired, options, default)));
    }

    [SkippableFact]
    public async Task Each_writer_of_a_status_removes_only_its_own_conditions()
    {
        var (plane, api) = await server.GetAsync();
        var writer = new StatusWriter(api, TimeProvider.System);
        var block = Conditions.Blocked(null, new BlockReason("Paused", "resume it"), generation: 1, writer.Now);
        foreach (var kind in Kinds)
        {
            var live = await CreateAsync(plane, api, kind, "writers");

            await ExpectAsync(writer.WriteBlockAsync(live, new(block, null, null), default), "Blocked");
            await ExpectAsync(writer.WriteBlockAsync(live, block: null, default), "");
            Assert.Equal(-1, live.At("status", "observedGeneration")?.GetInt64());
            await ExpectAsync(writer.WriteAsync(live, StatusWith("Ready", "Stalled"), default), "Ready Stalled");
            await ExpectAsync(writer.WriteAsync(live, StatusWith(), default), "");
            await ExpectAsync(writer.WriteAsync(live, StatusWith("Stalled"), default), "Stalled");
            await ExpectAsync(writer.WriteBlockAsync(live, new(block, null, null), default), "Blocked Stalled");
            await ExpectAsync(writer.WriteAsync(live, StatusWith("Ready"), default), "Blocked Ready");
            await ExpectAsync(writer.WriteBlockAsync(live, block: null, default), "Ready");

            async Task ExpectAsync(Task write, string types)
            {
                await write;
                live = (await api.GetAsync(live.Key, default))!;
                Assert.Equal((kind.Name, types), (kind.Name, TypesOf(live)));
            }
        }
    }

    [SkippableFact]
    public async Task Removal_keeps_the_precondition_and_the_conditions_of_other_controllers()
    {
        var (plane, api) = await server.GetAsync();
        var writer = new StatusWriter(api, TimeProvider.System);
        var created = await CreateAsync(plane, api, ResourceKinds.Get("GitSource"), "foreign");
        await writer.WriteAsync(created, StatusWith("Ready", "Stalled"), default);
        var outdated = (await api.GetAsync(created.Key, default))!;
        var audited = created.ToApplyPatch("status", StatusWith("Audited"));
        var live = await api.ApplyStatusAsync(audited, new ApplyOptions("auditor"), default);

        Assert.False(await writer.WriteIfUnchangedAsync(outdated, StatusWith(), default));
        Assert.Equal("Audited Ready Stalled", TypesOf((await api.GetAsync(live.Key, default))!));
        Assert.True(await writer.WriteIfUnchangedAsync(live, StatusWith(), default));
        Assert.Equal("Audited", TypesOf((await api.GetAsync(live.Key, default))!));
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Invalid_status_is_rejected_and_has_one_event_that_kubectl_describes()
    {
        var (plane, api) = await server.GetAsync();
        var live = await CreateAsync(plane, api, ResourceKinds.Get("GitSource"), "invalid");
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddMetrics()
            .AddSingleton(TimeProvider.System)
            .AddSingleton<IKubernetesApi>(api)
            .AddStatusRejectionReports("worker")
            .BuildServiceProvider();
        var writer = new StatusWriter(services.GetRequiredService<IKubernetesApi>(), TimeProvider.System);
        var status = StatusWith("Ready");
        status["conditions"]![0]!.AsObject().Remove("reason");

        for (var attempt = 0; attempt < 3; attempt++)
        {
            var error = await Assert.ThrowsAsync<KubernetesApiException>(() =>
                writer.WriteAsync(live, status, default)
            );
            Assert.Equal(HttpStatusCode.UnprocessableEntity, error.Status);
        }

        var description = await plane.Kubectl.GetAsync(default, "describe", "gitsource", "invalid");
        var line = Assert.Single(description.Split('\n'), text => text.Contains("Warning", StringComparison.Ordinal));
        Assert.Matches("StatusRejected .* gitopskafka-worker.*reason: Required value", line);
    }

    private static IEnumerable<Transition> TransitionsOf(ResourceKind kind) =>
        KindSchema.Of(kind).Status is { } schema ? Transition.AllOf(kind, schema) : [];

    private static async Task<List<string>> FindFailuresAsync(
        ControlPlane plane,
        KubernetesHttpApi api,
        List<Transition> transitions,
        string prefix,
        bool isClientSide
    )
    {
        var resources = transitions
            .Select((transition, index) => Minimal(transition.Kind, $"{prefix}-{index}"))
            .ToList();
        if (isClientSide)
        {
            foreach (var batch in resources.Chunk(100))
                await ApplyClientSideAsync(plane, batch);
        }

        var failures = await Transition.FindFailuresAsync(transitions, async (transition, index) =>
        {
            var live = isClientSide
                ? await api.GetAsync(resources[index].Key, default)
                : await api.ApplyAsync(resources[index], ObjectWriter.Options, default);
            await CheckAsync(plane, api, transition, live!);
        });
        return [.. failures.Select(failure => $"{prefix}: {failure}")];
    }

    private static async Task CheckAsync(
        ControlPlane plane,
        KubernetesHttpApi api,
        Transition transition,
        KubeObject live
    )
    {
        var states = new List<(JsonNode Status, string Expected)>();
        foreach (var status in (JsonNode[])[transition.Full.DeepClone(), transition.Reduced.DeepClone()])
        {
            // Every real status replaces the default generation.
            if (transition.Path is not ["observedGeneration"])
                status["observedGeneration"] = 1;
            // Every real record of a removal has a reason, and its writer's format of a time.
            if (status[RemovalStatus.Field] is JsonObject { Count: > 0 } removal)
            {
                removal["reason"] ??= "Tested";
                var typed = removal.Deserialize<RemovalStatus>(ResourceJson.Options);
                status[RemovalStatus.Field] = JsonSerializer.SerializeToNode(typed, ResourceJson.Options);
            }

            states.Add((status, await PredictAsync(plane, live, status)));
        }

        var writer = new StatusWriter(api, TimeProvider.System);
        foreach (var (step, (status, expected)) in states.Concat(states).Index())
        {
            await writer.WriteOrConflictAsync(live, status, default);
            live = (await api.GetAsync(live.Key, default))!;

            // The records of a removal and of an approval are written together with their block.
            var removal = status[RemovalStatus.Field] is JsonObject { Count: > 0 } record
                ? record.Deserialize<RemovalStatus>(ResourceJson.Options)
                : null;
            var approval = status[NeededApproval.Field] is JsonObject { Count: > 0 } needed
                ? needed.Deserialize<NeededApproval>(ResourceJson.Options)
                : null;
            if (removal != Removals.Of(live) || approval != NeededApproval.Of(live))
            {
                await writer.WriteBlockAsync(live, new(null, removal, approval), default);
                live = (await api.GetAsync(live.Key, default))!;
            }

            var actual = Describe(live.ToNode()["status"]);
            Assert.True(actual == expected, $"write {step} stored {actual} instead of {expected}");
        }
    }

    /// <summary>Returns the status that the API server would store for a PUT, which does not merge.</summary>
    private static async Task<string> PredictAsync(ControlPlane plane, KubeObject live, JsonNode status)
    {
        var json = live.ToNode();
        json["status"] = status.DeepClone();
        var url = new Uri($"{ApiPaths.Of(live.Key)}/status?dryRun=All", UriKind.Relative);
        using var response = await plane.Http.PutAsJsonAsync(url, json);
        var body = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, body);
        return Describe(JsonNode.Parse(body)!["status"]);
    }

    /// <summary>An empty list or object equals an absent one, and the order of the items is not compared.</summary>
    private static string Describe(JsonNode? value)
    {
        var parts = value switch
        {
            JsonObject fields => fields
                .Select(field => (field.Key, Value: Describe(field.Value)))
                .Where(field => field.Value.Length > 0)
                .Select(field => $"{field.Key}={field.Value}"),
            JsonArray items => items.Select(item => $"-{Describe(item)}"),
            _ => null,
        };
        if (parts is null)
            return value?.ToJsonString() ?? "null";
        var text = string.Join(' ', parts.Order(StringComparer.Ordinal));
        return text.Length == 0 ? "" : $"({text})";
    }

    private static KubeObject Minimal(ResourceKind kind, string name) =>
        Transition.ResourceOf(kind, name, SchemaValues.Minimal(KindSchema.Of(kind).Spec));

    private static async Task<KubeObject> CreateAsync(
        ControlPlane plane,
        KubernetesHttpApi api,
        ResourceKind kind,
        string name
    )
    {
        var resource = Minimal(kind, name);
        await ApplyClientSideAsync(plane, [resource]);
        return (await api.GetAsync(resource.Key, default))!;
    }

    private static async Task ApplyClientSideAsync(ControlPlane plane, KubeObject[] resources)
    {
        var manifests = string.Join('\n', resources.Select(resource => resource.Json.GetRawText()));
        var run = await plane.Kubectl.RunAsync(manifests, default, "apply", "--validate=false", "--filename", "-");
        run.EnsureSuccess();
    }

    private static JsonObject StatusWith(params string[] types)
    {
        var conditions = types.Select(type => new Condition
        {
            Type = type,
            Status = "True",
            Reason = "Tested",
            Message = string.Join(' ', types),
            ObservedGeneration = 1,
            LastTransitionTime = DateTimeOffset.UnixEpoch,
        });
        var status = new { ObservedGeneration = 1, Conditions = conditions };
        return JsonSerializer.SerializeToNode(status, ResourceJson.Options)!.AsObject();
    }

    private static string TypesOf(KubeObject live) =>
        string.Join(
            ' ',
            live.At("status", "conditions").Items().Select(item => item.Text("type")).Order(StringComparer.Ordinal)
        );
}
