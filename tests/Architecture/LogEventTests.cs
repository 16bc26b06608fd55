using Microsoft.Extensions.Logging;
using Mono.Cecil;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>Enforces that an event ID selects one message, because <c>gitopskafka run</c> has a single log.</summary>
public sealed class LogEventTests
{
    [Fact]
    public void Each_log_event_has_its_own_id()
    {
        var events = ProductModules.Read(types =>
            (
                from type in types
                from method in type.Methods
                from attribute in method.CustomAttributes
                where attribute.AttributeType.Name == nameof(LoggerMessageAttribute)
                select (Id: IdOf(attribute), Name: $"{type.FullName}.{method.Name}")
            ).ToList()
        );

        Assert.NotEmpty(events);
        Assert.Empty(
            from logged in events
            group logged.Name by logged.Id into names
            where names.Count() > 1
            select $"{names.Key}: {string.Join(", ", names)}"
        );
    }

    private static int? IdOf(CustomAttribute attribute) =>
        attribute
            .ConstructorArguments.Concat(attribute.Properties.Select(property => property.Argument))
            .Where(argument => argument.Type.MetadataType == MetadataType.Int32)
            .Select(argument => (int?)argument.Value)
            .FirstOrDefault();
}
