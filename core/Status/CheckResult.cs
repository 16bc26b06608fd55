namespace GitOpsKafka.Core.Status;

/// <summary>
/// The result of a health check. It becomes a status condition that is independent of <c>Ready</c>. Immutable.
/// </summary>
/// <param name="Type">The type of the condition.</param>
/// <param name="Status">
/// <c>True</c> if healthy, <c>False</c> if unhealthy, or <c>Unknown</c> if the state could not be observed.
/// </param>
/// <param name="Reason">A CamelCase reason.</param>
/// <param name="Message">
/// One sentence. It must not contain numbers that change in an idle cluster, because each change causes a status
/// update.
/// </param>
public sealed record CheckResult(string Type, string Status, string Reason, string Message)
{
    public static CheckResult Healthy(string type, string reason, string message) => new(type, "True", reason, message);

    public static CheckResult Unhealthy(string type, string reason, string message) =>
        new(type, "False", reason, message);

    public static CheckResult Unknown(string type, string reason, string message) =>
        new(type, "Unknown", reason, message);
}
