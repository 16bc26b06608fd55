using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// Kafka allows names that Kubernetes does not, such as <c>Order_Events</c>. This class extends the error about such a
/// <c>metadata.name</c> with the spec field that accepts the name.
/// </summary>
internal static class NameHint
{
    private static readonly string[] NameFields = ["topicName", "userName", "connectorName", "subject"];

    public static ImmutableArray<Violation> AddTo(ImmutableArray<Violation> problems, ResourceKind? kind)
    {
        if (problems.IsEmpty || kind is null || KindSchema.Of(kind).Spec is not SchemaNode.Object spec)
            return problems;
        if (NameFields.FirstOrDefault(name => spec.Find(name) is not null) is not { } field)
            return problems;
        return
        [
            .. problems.Select(problem =>
                problem.RuleId == SchemaRules.Pattern && problem.Path.Equals(FieldPath.Name)
                    ? problem with
                    {
                        Detail = $"{problem.Detail}; to use this name in Kafka, set it in spec.{field}",
                    }
                    : problem
            ),
        ];
    }
}
