namespace GitOpsKafka.Core.Rendering;

/// <summary>
/// Escapes text for <c>env.value</c>, where the kubelet expands <c>$(NAME)</c> and reduces <c>$$</c> to <c>$</c>.
/// Source: https://kubernetes.io/docs/tasks/inject-data-application/define-interdependent-environment-variables/.
/// </summary>
internal static class EnvironmentText
{
    /// <summary>
    /// Returns the value that reaches the container as the given text. Text that the kubelet would not change is
    /// returned as it is, so that existing pod templates stay the same.
    /// </summary>
    public static string Literal(string text) =>
        text.Contains("$(", StringComparison.Ordinal) || text.Contains("$$", StringComparison.Ordinal)
            ? text.Replace("$", "$$", StringComparison.Ordinal)
            : text;
}
