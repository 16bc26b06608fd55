using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Tests.Integration.UpdateRules;

/// <summary>Prepares all examples on an API server, and tries their edits with kubectl and with <c>plan</c>.</summary>
internal sealed class UpdateScenario(Kubectl kubectl, IKubernetesApi api)
{
    private static readonly ParallelOptions Concurrency = new() { MaxDegreeOfParallelism = 3 };

    public static Dictionary<string, string?> Files =>
        UpdateExample.All.ToDictionary(example => example.File, string? (example) => example.New.Json.GetRawText());

    /// <summary>
    /// Creates the live resources as a worker writes them. A worker cannot do it, because the examples need statuses
    /// such as that of an upgrade in progress.
    /// </summary>
    public async Task CreateLiveResourcesAsync()
    {
        var objects = UpdateExample
            .All.Select(example => $"{{apiVersion: v1, kind: Namespace, metadata: {{name: {example.Namespace}}}}}\n")
            .Append(AdmissionApiServer.StorageClass);
        (await kubectl.ApplyAsync(string.Concat(objects.Select(text => $"---\n{text}")), default)).EnsureSuccess();
        var empty = await LiveStateReader.ObserveAsync(api, default);
        var worker = new ApplyOptions(MetadataKeys.FieldManager);
        await Parallel.ForEachAsync(
            UpdateExample.All.SelectMany(example => example.Live),
            Concurrency,
            async (live, token) =>
            {
                var desired = DesiredResource.FromManifest(UpdateExample.WithoutStatus(live.Resource));
                var write = ResourceWrite.Plan(desired, live.Commit, empty)!;
                await api.ApplyAsync(write.Desired, worker, token);
                if (live.Resource.At("status") is not null)
                    await api.ApplyStatusAsync(live.Resource, new ApplyOptions("example"), token);
            }
        );
    }

    /// <summary>Returns what kubectl prints for each edit, and asserts that it includes the example's rule.</summary>
    public async Task<IReadOnlyDictionary<UpdateExample, RuleReport>> EditWithKubectlAsync()
    {
        var reports = new ConcurrentDictionary<UpdateExample, RuleReport>();
        await Parallel.ForEachAsync(UpdateExample.All, Concurrency, async (example, token) =>
            reports[example] = RuleReport.OfKubectl(await PatchAsync(example, token))
        );
        Assert.All(reports, entry =>
        {
            var (ruleCase, report) = (entry.Key.Case, entry.Value);
            var messages = ruleCase.Severity == Severity.Deny ? report.Denials : report.Warnings;
            Assert.Contains(ruleCase.Id, RuleReport.RuleIdsOf(messages));
        });
        return reports;
    }

    /// <summary>Runs the CLI on a folder with all edits, and returns its JSON.</summary>
    public async Task<JsonElement> PlanAsync()
    {
        using var folder = new TempFolder("update-rules");
        foreach (var (path, text) in Files)
            await File.WriteAllTextAsync(folder.File(path), text);
        string[] arguments = ["plan", folder.Path, "--output=json", "--fail-on=denied"];
        var run = await ToolRun.RunAsync(
            "dotnet",
            [Checkout.GetProgramPath("cli"), .. arguments, "--kubeconfig", kubectl.KubeconfigPath],
            default
        );
        Assert.True(run.ExitCode == 3, run.Error);
        return JsonElement.Parse(run.Output);
    }

    /// <summary>Replaces the spec and adds the annotations in a dry run, as <c>kubectl edit</c> would.</summary>
    private Task<ToolRun> PatchAsync(UpdateExample example, CancellationToken cancellationToken)
    {
        var edited = example.New.ToNode();
        List<object> patch =
        [
            new
            {
                op = "replace",
                path = "/spec",
                value = edited["spec"],
            },
            new { op = "remove", path = $"/metadata/labels/{WebhookAddress.BypassLabel}" },
        ];
        foreach (var (name, value) in edited["metadata"]!["annotations"] as JsonObject ?? [])
            patch.Add(
                new
                {
                    op = "add",
                    path = $"/metadata/annotations/{name.Replace("/", "~1")}",
                    value,
                }
            );
        return kubectl.RunAsync(
            cancellationToken,
            "patch",
            $"{example.New.Key.Type}",
            example.Key.Name,
            $"--namespace={example.Namespace}",
            "--dry-run=server",
            "--type=json",
            $"--patch={JsonSerializer.Serialize(patch)}"
        );
    }
}
