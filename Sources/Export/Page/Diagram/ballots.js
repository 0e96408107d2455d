// Draws an election: a column for each candidate, with a ballot in each node's row.

// Room for the trunk of the requests and replies, right of the ballots.
const BALLOT_MARGIN = 22;

/** @param {Ballot} ballot */
const textOfBallot = ({ text, isCounted }) => (isCounted ? `✓ ${text}` : text);

class BallotColumn {
  /**
   * @param {Campaign} campaign
   * @param {number} x
   * @param {number} width
   */
  constructor(campaign, x, width) {
    const { title, question, tally, color } = campaign;
    this.campaign = campaign;
    this.x = x;
    this.width = width - BALLOT_MARGIN;
    this.heading = new Paragraph([
      [{ text: question, kind: 'strong' }, { text: title, color }],
      [{ text: tally, color, kind: 'strong' }],
    ], width - LABEL_GAP);
    this.cells = campaign.ballots.map((ballot) => new Paragraph([
      [{ text: textOfBallot(ballot), color: ballot.color, kind: 'strong' }],
      ballot.detail ? [{ text: ballot.detail, color: 'dim' }] : [],
    ], this.width - 2 * PADDING));
  }

  /** @param {number} id */
  heightAt(id) { return this.cells[id - 1].height + PADDING; }

  /**
   * @param {Layout} layout
   * @param {number} time
   */
  draw(layout, time) {
    const { x, width, campaign } = this;
    /** @param {Row} row */
    const endAt = (row) => ({ x: x + width, y: row.y + row.height / 2 });
    const hub = endAt(layout.rowOf(campaign.candidate));
    const trunk = x + width + BALLOT_MARGIN - TRUNK_GAP;
    const cells = layout.rows.map((row) => {
      const { id } = row.node;
      const { isCounted, color, wire } = campaign.ballots[id - 1];
      const height = this.heightAt(id);
      const y = row.y + (row.height - height) / 2;
      const names = isCounted ? `ballot solid ${colorClass('yes')}` : 'ballot';
      return tag('g', { class: names, ...colored(color) },
        tag('rect', { x, y, width, height, rx: PADDING, class: 'face' }),
        this.cells[id - 1].draw(x + PADDING, y + PADDING / 2),
        wire ? drawWire(wire, { hub, row: endAt(row), trunk }, time) : '');
    });
    return this.heading.draw(x, layout.headingHeight - this.heading.height) + cells.join('');
  }
}

/**
 * A node's ballots in words, where there is no room for columns. A candidate has its tally.
 * @param {Scene} scene
 * @param {number} id
 * @returns {Label[]}
 */
function ballotNotes({ campaigns }, id) {
  return campaigns.map(({ candidate, question, tally, color, ballots }) => {
    if (candidate === id) return { text: tally, color, kind: 'strong' };
    const ballot = ballots[id - 1];
    const text = `${question} ${textOfBallot(ballot)}`;
    return { text, color: ballot.color };
  });
}
