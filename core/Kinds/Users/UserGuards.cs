namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>Blocks what a provider does not support. Pure.</summary>
internal static class UserGuards
{
    public static BlockReason? CheckProvider(KafkaProvider provider, KafkaUser user)
    {
        if (provider == KafkaProvider.AmazonMSKServerless)
            return Block(provider, "controls access only with IAM; remove this resource and use an IAM policy");

        var credentialStore = provider switch
        {
            KafkaProvider.AmazonMSK => "AWS Secrets Manager",
            KafkaProvider.ConfluentCloud or KafkaProvider.Aiven => "its own API",
            _ => null,
        };
        if (user.Spec.Authentication is not null && credentialStore is not null)
            return Block(
                provider,
                $"manages credentials with {credentialStore}; create the user there, and remove spec.authentication"
            );

        return provider == KafkaProvider.ConfluentCloud && user.Spec.Quotas is not null
            ? Block(provider, "manages quotas with its own API; remove spec.quotas")
            : null;
    }

    /// <summary>A manifest can still declare the ACLs that the provider reports.</summary>
    public static BlockReason? CheckAclWrites(KafkaProvider provider, IEnumerable<Effect> effects) =>
        provider.IgnoresAclWrites() && effects.Any(effect => effect is UserEffect.AlterAcls)
            ? Block(provider, "manages ACLs with its own API; change them there, and make spec.acls match them")
            : null;

    private static BlockReason Block(KafkaProvider provider, string problem) =>
        new(ExternalReasons.UnsupportedByProvider, $"{provider} {problem}");
}
