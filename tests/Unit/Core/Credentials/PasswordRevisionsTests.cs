using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Tests.Unit.Core.Credentials;

public sealed class PasswordRevisionsTests
{
    [Theory]
    [InlineData(4096)]
    [InlineData(9999)]
    [InlineData(10_000)]
    [InlineData(16_384)]
    public void First_password_has_the_declared_count_and_each_later_one_is_recognized_as_newer(int declared)
    {
        var revision = PasswordRevisions.FromIterations(declared);
        Assert.Equal(declared, PasswordRevisions.ToIterations(declared, revision));

        for (var rotation = 0; rotation < 300; rotation++)
        {
            var next = PasswordRevisions.Next(revision);
            var count = PasswordRevisions.ToIterations(declared, next);

            Assert.InRange(count, Math.Min(declared, 16_129), Math.Min(declared + 255, 16_384));
            Assert.Equal(next, PasswordRevisions.FromIterations(count));
            Assert.True(PasswordRevisions.IsNewer(next, revision));
            Assert.False(PasswordRevisions.IsNewer(revision, next));
            revision = next;
        }
    }
}
