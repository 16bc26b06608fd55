using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts a KafkaUser of Strimzi. No conversion changes a password.</summary>
internal sealed class UserConverter(Conversion conversion, StrimziResource user)
{
    private InputField Authentication => user.Spec["authentication"];

    public void Convert()
    {
        if (ClusterReferences.ClusterRefOf(conversion, user) is not { } clusterRef)
            return;
        var spec = new JsonObject { ["clusterRef"] = clusterRef };
        if (conversion.IsExternal)
            AddPrincipal(spec);
        else
            AddCredential(spec);

        var authorization = user.Spec["authorization"];
        if (authorization["type"].Text == "simple")
            authorization["type"].CarryTo(spec);
        spec.With(
            ("acls", Json.List(authorization["acls"].Items().Select(ConvertAcl))),
            ("quotas", ConvertQuotas(user.Spec["quotas"]))
        );
        conversion.Add(KafkaUser.KindName, ClusterReferences.NamespaceOf(conversion, user), user.Name, spec, user);
    }

    /// <summary>Returns the name of the Secret in which Strimzi stores the credential of a user.</summary>
    public static string StrimziSecretOf(Conversion conversion, StrimziResource user)
    {
        var kafka = ClusterReferences.KafkaOf(conversion, user);
        var prefix = kafka?.Spec["entityOperator"]["userOperator"]["secretPrefix"].Text;
        return user.Status["secret"].Text ?? prefix + user.Name;
    }

    /// <summary>Returns whether the user's principal in Strimzi is <c>CN=NAME</c> instead of its name.</summary>
    public static bool HasCertificate(StrimziResource user) =>
        user.Spec["authentication"]["type"].Text is "tls" or "tls-external";

    /// <summary>Names the existing principal, so that GitOpsKafka manages no credential for it.</summary>
    private void AddPrincipal(JsonObject spec)
    {
        var type = Authentication["type"];
        spec["principal"] = type.Text switch
        {
            _ when HasCertificate(user) => type.As($"User:CN={user.Name}"),
            "scram-sha-512" => type.As($"User:{user.Name}"),
            _ => $"User:{user.Name}",
        };
        const string Reason = "the credential and its Secret remain as Strimzi created them";
        Authentication.Drop(Reason);
        user.Spec["template"].Drop(Reason);
    }

    private void AddCredential(JsonObject spec)
    {
        if (ConvertAuthentication() is not { } authentication)
            return;
        var template = user.Spec["template"]["secret"]["metadata"];
        spec.With(
            ("authentication", authentication),
            (
                "secret",
                Json.Object(
                    // Strimzi's Secret has the name of the user, and stays in use until the cutover.
                    ("name", $"{user.Name}-{conversion.NameOf(user.ClusterLabel.Text!)}"),
                    ("labels", template["labels"].Copy()),
                    ("annotations", template["annotations"].Copy())
                )
            )
        );
    }

    private JsonObject? ConvertAuthentication()
    {
        var type = Authentication["type"];
        switch (type.Text)
        {
            case "scram-sha-512":
                return Json.Object(("type", type.Copy()), ("password", ConvertPassword()));
            case "tls":
                conversion.Note(
                    "Users of the type tls get new certificates, in the Secret that spec.secret.name names."
                );
                return Json.Object(
                    ("type", type.As("mtls")),
                    ("validityDays", Authentication["validityDays"].Copy()),
                    ("renewalDays", Authentication["renewalDays"].Copy())
                );
            case "tls-external":
                type.Drop(
                    "the user gets only its ACLs and quotas; to accept its certificate, name the issuing CA in the "
                        + "annotation gitopskafka.io/clients-ca-secret of the KafkaCluster"
                );
                return null;
            default:
                return null;
        }
    }

    /// <summary>References the Secret that has the current password, so that clients only change the address.</summary>
    private JsonObject? ConvertPassword()
    {
        if (Authentication["password"]["valueFrom"]["secretKeyRef"] is { Exists: true } reference)
            return Json.SecretValue(reference["name"].Copy(), reference["key"].Copy());
        conversion.Note(
            "SCRAM users keep their passwords, because they reference the Secrets that Strimzi generated. Remove "
                + "spec.authentication.password before you delete Strimzi's KafkaUsers. That keeps the passwords."
        );
        return Json.SecretValue(StrimziSecretOf(conversion, user), "password");
    }

    private static JsonNode? ConvertAcl(InputField acl)
    {
        // An incomplete denial is kept, so that the manifest is rejected instead of allowing more than intended.
        if (!acl["operations"].Or(acl["operation"]).Exists && acl["type"].Text is null or "allow")
            return acl.Drop("the rule allows nothing, because it has no operations; check its indentation");
        var resource = acl["resource"];
        var patternType = resource["patternType"];
        var isCluster = resource["type"].Text == "cluster";
        return Json.Object(
            (
                "resource",
                Json.Object(
                    ("type", resource["type"].Copy()),
                    ("name", isCluster ? resource["name"].Drop("the cluster has no name") : resource["name"].Copy()),
                    ("patternType", patternType.Text == "prefix" ? patternType.As("prefixed") : patternType.Copy())
                )
            ),
            ("operations", acl["operations"].Copy() ?? Json.List(acl["operation"].Copy())),
            ("permission", acl["type"].Copy()),
            ("host", acl["host"].Copy())
        );
    }

    public static JsonObject? ConvertQuotas(InputField quotas) =>
        Json.Copy(quotas, "producerByteRate", "consumerByteRate", "requestPercentage", "controllerMutationRate");
}
