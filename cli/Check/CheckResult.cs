using System.Net;
using GitOpsKafka.Cli.Install;

namespace GitOpsKafka.Cli.Check;

/// <summary>The result of one check. <c>check -o json</c> prints it. Immutable.</summary>
/// <param name="Name">The stable name of the check, such as <c>storage-class</c>.</param>
/// <param name="Remedy">What to do; null if the check passed.</param>
internal sealed record CheckResult(string Name, CheckStatus Status, string Message, string? Remedy)
{
    public static CheckResult Passed(string name, string message) => new(name, CheckStatus.Passed, message, null);

    public static CheckResult Warning(string name, string message, string remedy) =>
        new(name, CheckStatus.Warning, message, remedy);

    public static CheckResult Failed(string name, string message, string remedy) =>
        new(name, CheckStatus.Failed, message, remedy);

    public static CheckResult Of(string name, Readiness state) =>
        state.IsReady ? Passed(name, state.Message) : Failed(name, state.Message, state.Remedy);

    /// <summary>Runs a check. A failed request becomes its result, so that the other checks still run.</summary>
    public static async Task<CheckResult> RunAsync(string name, Func<string, Task<CheckResult>> check)
    {
        try
        {
            return await check(name);
        }
        catch (KubernetesApiException failure) when (failure.Status == HttpStatusCode.Forbidden)
        {
            return Warning(name, $"not checked: {failure.Message}", "run the check as a cluster administrator");
        }
        catch (KubernetesApiException failure)
        {
            return Failed(name, failure.Message, "check --kubeconfig, --context and the connection to the API server");
        }
    }
}

internal enum CheckStatus
{
    Passed,

    /// <summary>GitOpsKafka can work, or the check could not be completed.</summary>
    Warning,
    Failed,
}
