namespace GitOpsKafka.Tests.Integration.Import;

/// <summary>Runs the built CLI, and the commands that its report prints.</summary>
internal static class ImportCli
{
    public static Task<ToolRun> RunAsync(params IEnumerable<string> arguments) =>
        ToolRun.RunAsync("dotnet", [Checkout.GetProgramPath("cli"), .. arguments], default);

    /// <summary>Runs the kubectl commands of a JSON report in bash.</summary>
    /// <param name="input">What the user enters for each command.</param>
    public static async Task FollowStepsAsync(ToolRun import, string kubeconfig, string input)
    {
        using var home = new TempFolder("import-steps");
        var environment = new Dictionary<string, string?>
        {
            ["KUBECONFIG"] = kubeconfig,
            ["HOME"] = home.Path,
            ["PATH"] =
                $"{Path.GetDirectoryName(TestDependencies.Current.Kubectl)}:{Environment.GetEnvironmentVariable("PATH")}",
        };
        foreach (var step in JsonElement.Parse(import.Output).GetProperty("nextSteps").EnumerateArray())
        {
            if (
                step.TryGetProperty("command", out var json)
                && json.GetString() is { } command
                && command.Contains("kubectl")
            )
                (
                    await ToolRun.RunAsync("bash", ["-c", command], default, environment, home.Path, input)
                ).EnsureSuccess();
        }
    }

    /// <summary>Returns the files of a directory by their paths relative to its parent.</summary>
    public static Dictionary<string, string?> ReadFiles(string directory) =>
        Directory
            .GetFiles(directory, "*", SearchOption.AllDirectories)
            .ToDictionary(
                path => Path.GetRelativePath(Path.GetDirectoryName(directory)!, path),
                string? (path) => File.ReadAllText(path)
            );

    /// <summary>
    /// A server that the plan could not read would cause a warning. The servers of other tests may be unreachable.
    /// </summary>
    /// <param name="directory">A directory that is named after the namespace of its manifests.</param>
    public static async Task AssertPlanIsEmptyAsync(string directory, string kubeconfig)
    {
        var plan = await RunAsync("plan", directory, "--with-kafka", "--prune=false", "--kubeconfig", kubeconfig);
        Assert.True(plan.ExitCode == 0, plan.Output + plan.Error);
        Assert.DoesNotMatch($@"/{Path.GetFileName(directory)}/\S+ is unknown", plan.Error);
    }

    /// <summary>Returns the subjects that a JSON report lists as not imported.</summary>
    public static List<string> OmissionsOf(ToolRun import) =>
        [
            .. JsonElement
                .Parse(import.Output)
                .GetProperty("omissions")
                .EnumerateArray()
                .Select(omission => omission.GetProperty("subject").GetString()!),
        ];
}
