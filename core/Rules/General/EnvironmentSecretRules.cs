using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>GEN-14: literal secrets in the environment variables of a pod template.</summary>
internal static class EnvironmentSecretRules
{
    private const string Remedy = "must not contain a literal secret; use valueFrom.secretKeyRef";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "GEN-14",
                Severity.Deny,
                "Environment variables contain no literal secrets",
                "The manifest is written to the audit log, from which a secret cannot be removed.",
                Check
            )
            .For(PodGroup.Kinds),
    ];

    private static IEnumerable<Finding> Check(Resource resource, RuleInput input) =>
        from pods in PodGroup.Of(resource)
        where pods.Template is not null
        from variable in Variables(pods.Path.Field("template"), pods.Template!)
        where variable is { Name: not null, Value: not null } && IsSecret(variable.Name, variable.Value)
        select Finding.InvalidWithoutValue(variable.Path.Field("value"), Remedy).WithHiddenValue(variable.Value!);

    /// <summary>
    /// Returns whether the value is a literal secret. <c>$(NAME)</c> refers to another variable. A name such as
    /// <c>TLS_SECRET</c> often holds the name of a Kubernetes Secret, and a value that starts with a slash is the path
    /// of a mounted file.
    /// </summary>
    private static bool IsSecret(string name, string value)
    {
        if (value.Contains("$(", StringComparison.Ordinal) || value.StartsWith('/'))
            return false;
        var mayNameSecret =
            name.EndsWith("SECRET", StringComparison.OrdinalIgnoreCase)
            && !name.EndsWith("CLIENT_SECRET", StringComparison.OrdinalIgnoreCase);
        return mayNameSecret ? LiteralSecrets.IsEmbeddedIn(value) : LiteralSecrets.IsCertain(name, value);
    }

    private static IEnumerable<Variable> Variables(FieldPath path, PodTemplate template)
    {
        foreach (var (variablePath, variable) in path.Field("extraEnv").Items(template.ExtraEnv))
            yield return new Variable(variablePath, variable.Name, variable.Value);
        foreach (var (sidecarPath, sidecar) in path.Field("sidecars").Items(template.Sidecars))
        {
            foreach (var (index, variable) in sidecar.Json.At("env").Items().Index())
                yield return new Variable(
                    sidecarPath.Field("env").Index(index),
                    variable.Text("name"),
                    variable.Text("value")
                );
        }
    }

    private sealed record Variable(FieldPath Path, string? Name, string? Value);
}
