using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.CrdSchemas;

/// <summary>
/// Validates a value against its schema and reports all violations. JSON without violations can be deserialized to its
/// C# type.
/// </summary>
public static class SchemaCheck
{
    /// <summary>
    /// Returns all violations in document order, each with an id from <see cref="SchemaRules"/>. Empty if the value is
    /// valid.
    /// </summary>
    /// <param name="json">The value. It must not have duplicate properties.</param>
    public static ImmutableArray<Violation> Check(SchemaNode schema, JsonElement json)
    {
        var walker = new SchemaWalker();
        walker.Visit(schema, json);
        return walker.ToViolations();
    }
}
