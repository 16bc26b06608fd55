using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>
/// Converts the authorization of a Kafka. An authorizer that the new nodes lack becomes Kafka's own, so that the new
/// cluster is never more open than the old one.
/// </summary>
/// <param name="hasForeignNames">Whether a listener takes its user names from another system.</param>
internal sealed partial class AuthorizationConverter(Conversion conversion, StrimziResource kafka, bool hasForeignNames)
{
    private const string DelegatesToAcls = "strimzi.authorization.delegate.to.kafka.acl";

    private InputField Authorization => kafka.Spec["kafka"]["authorization"];

    public JsonObject Convert()
    {
        if (!Authorization.Exists)
            return new JsonObject { ["type"] = "none" };
        var builder = StrimziLibraries.KeptPrincipalBuilder(conversion.Options, kafka);
        if (builder.Exists && !StrimziLibraries.NeedsOAuth(builder))
            conversion.AddStep($"Add the principal builder of {kafka} to spec.pluginImages of the new cluster.");
        return ConvertAuthorizer()
            .With(
                ("principalBuilderClass", builder.Copy()),
                ("superUsers", Json.List(Authorization["superUsers"].Items().Select(ConvertSuperUser)))
            );
    }

    private JsonObject ConvertAuthorizer()
    {
        var (type, className) = (Authorization["type"], Authorization["authorizerClass"]);
        var missing = StrimziLibraries.FindMissing(conversion.Options, className);
        if (type.Text != "custom" || !className.Exists || missing is not null)
        {
            className.Drop(missing ?? "only the type custom has a class");
            Authorization.Drop(
                "the new cluster uses Kafka's ACLs, and denies every operation that no KafkaUser allows"
            );
            return new JsonObject { ["type"] = type.Text == "simple" ? type.Copy() : "simple" };
        }

        if (!StrimziLibraries.NeedsOAuth(className))
            conversion.AddStep($"Add the authorizer of {kafka} to spec.pluginImages of the new cluster.");
        else if (!kafka.Spec["kafka"]["config"][DelegatesToAcls].IsTrue)
            conversion.Note($"The authorizer of {kafka} stores no ACLs. KafkaUsers need {DelegatesToAcls}: true.");
        var custom = new JsonObject().With(("type", type.Copy()), ("className", className.Copy()));
        return Authorization["supportsAdminApi"].IsTrue ? Authorization["supportsAdminApi"].CarryTo(custom)! : custom;
    }

    /// <summary>Strimzi names a certificate's principal by its subject, and GitOpsKafka by its common name.</summary>
    private JsonNode? ConvertSuperUser(InputField entry)
    {
        var subject = CommonNameOnly().Match(entry.Text ?? "");
        var name = subject.Success ? subject.Groups["name"].Value : entry.Text;
        if (name?.Contains('=') == true)
            return entry.Drop(
                "GitOpsKafka identifies a certificate only by its common name; add that name if it is unique"
            );
        if (subject.Success && hasForeignNames)
            return entry.Drop(
                "a token or a custom login with this name would also be a super user; reserve the name in the "
                    + "identity provider, and then add it"
            );
        var namesake = conversion
            .All(StrimziKinds.User)
            .FirstOrDefault(user => user.Name == name && ClusterReferences.KafkaOf(conversion, user) == kafka);
        if (namesake is not null && UserConverter.HasCertificate(namesake) != subject.Success)
            return entry.Drop(
                $"it would make {namesake} a super user, although Strimzi gives that user another principal"
            );
        return entry.As(name);
    }

    [GeneratedRegex(@"^CN=(?<name>[^,=+\\]+)\z", RegexOptions.ExplicitCapture)]
    private static partial Regex CommonNameOnly();
}
